/**
 * The network layer: it splits bytes into frames for dispatch and writes responses. It parses no Kafka header.
 * Dependencies run one way: {@code listener} uses {@code connection}, which uses {@code security} and {@code limits};
 * {@code metrics} is at the bottom.
 */
@NullMarked
package io.gregor.transport.internal;

import org.jspecify.annotations.NullMarked;
