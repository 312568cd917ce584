/** What the status needs to judge by the outcomes of clients. */
@NullMarked
package io.gregor.shared.outcome;

import org.jspecify.annotations.NullMarked;
