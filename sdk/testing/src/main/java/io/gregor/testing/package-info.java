/**
 * Fakes for unit tests of plugins and of Gregor's own bundles, and contract tests for the plugin API. Start with
 * {@link io.gregor.testing.RequestHandlerContract} or {@link io.gregor.testing.RequestFilterContract}. A fake that only
 * one bundle needs belongs in that bundle's tests.
 */
@NullMarked
package io.gregor.testing;

import org.jspecify.annotations.NullMarked;
