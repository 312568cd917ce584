/**
 * The history checker. It is told what clients sent and saw, and does no network I/O itself (docs/design/tests.md).
 * Start with {@link io.gregor.testkit.history.History}; a {@link io.gregor.testkit.history.Verdict} ends a run.
 */
@NullMarked
package io.gregor.testkit.history;

import org.jspecify.annotations.NullMarked;
