/**
 * Limits the producer state of all logs together: who has added which entry, and whose new producers are refused. What
 * one partition does with a producer is in {@code partition}.
 */
@NullMarked
package io.gregor.replication.internal.producer;

import org.jspecify.annotations.NullMarked;
