package io.gregor.itest.longrun;

/**
 * Immutable. Records that appear together or not at all: a transaction, or one record of an idempotent producer.
 *
 * @param number grows with each write of the producer
 */
record Write(String producer, int number, int records) {}
