/** What the test's class loader and that of {@code wire} share. It names no class of Kafka, and is no API. */
@NullMarked
package io.gregor.junit.client;

import org.jspecify.annotations.NullMarked;
