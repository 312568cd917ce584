package io.gregor.share.internal;

/**
 * The offsets and position of one batch in a read result. Immutable.
 *
 * @param position the byte position in the read result
 * @param isDeliverable false for control batches and batches of aborted transactions
 */
record ReadBatch(long first, long last, int position, int sizeBytes, boolean isDeliverable) {}
