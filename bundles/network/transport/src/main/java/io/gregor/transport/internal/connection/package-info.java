/**
 * Processors (network threads) and their connections: reading frames, writing responses, muting, migration and
 * draining. Uses {@code security}, {@code limits} and {@code metrics}. Accepting belongs in {@code listener}.
 */
@NullMarked
package io.gregor.transport.internal.connection;

import org.jspecify.annotations.NullMarked;
