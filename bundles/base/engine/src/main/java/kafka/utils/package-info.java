/** The argument that Kafka's Scala core passes to {@code kafka.metrics.reporters}, in Java. */
package kafka.utils;
