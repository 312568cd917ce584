package io.gregor.launcher;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the MBean server and Kafka's tables on the thread {@code gregor-loading}, while the main thread installs
 * and wires the bundles. The main thread must wait for it before a bundle starts, because two threads that initialise the same classes
 * can deadlock. Immutable.
 */
final class EarlyLoading {
    private static final Logger LOGGER = LoggerFactory.getLogger(EarlyLoading.class);

    private static final List<String> TABLES = List.of(
            "org.apache.kafka.common.protocol.ApiKeys",
            "com.fasterxml.jackson.databind.ObjectMapper",
            "org.apache.kafka.common.protocol.Errors",
            "org.apache.kafka.common.metadata.MetadataRecordType",
            "org.apache.kafka.server.config.AbstractKafkaConfig");

    private EarlyLoading() {}

    /** The logging must be set up, since these classes ask for loggers. */
    static CompletableFuture<Void> start() {
        return CompletableFuture.runAsync(EarlyLoading::load, task -> new Thread(task, "gregor-loading").start());
    }

    private static void load() {
        LazyMBeans.install();
        try {
            for (String name : TABLES) {
                Class.forName(name);
            }
        } catch (ClassNotFoundException | LinkageError damaged) {
            LOGGER.debug("a class cannot be loaded early; the bundle that needs it reports that", damaged);
        }
    }
}
