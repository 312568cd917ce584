/** The interfaces of Kafka's Scala core that {@code kafka.metrics.reporters} implement, in Java. */
package kafka.metrics;
