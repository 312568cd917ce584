/**
 * One replica on this broker: its log, leadership, ISR and high watermark, and the locks that guard them. Start at
 * {@code Partition}.
 */
@NullMarked
package io.gregor.replication.internal.partition;

import org.jspecify.annotations.NullMarked;
