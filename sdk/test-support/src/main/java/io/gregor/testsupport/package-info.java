/**
 * Integration test support for plugin authors: {@link io.gregor.testsupport.GregorNode} runs a real node in the test's
 * JVM, and {@link io.gregor.testsupport.ApiClient} calls new API keys. Fakes and contract tests are in
 * {@code io.gregor.testing}. Nothing here is for production.
 */
@NullMarked
package io.gregor.testsupport;

import org.jspecify.annotations.NullMarked;
