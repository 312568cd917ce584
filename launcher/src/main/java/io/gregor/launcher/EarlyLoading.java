package io.gregor.launcher;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.LoggerFactory;

/**
 * Creates the MBean server and Kafka's tables on the thread {@code gregor-loading}, while the main thread sets up the logging, and
 * installs and wires the bundles. The main thread must wait for it before a bundle starts, because two threads that initialise the same classes
 * can deadlock. Immutable.
 */
final class EarlyLoading {
    private static final Executor THREAD = task -> new Thread(task, "gregor-loading").start();

    private static final List<String> TABLES = List.of(
            "org.apache.kafka.common.protocol.ApiKeys",
            "com.fasterxml.jackson.databind.ObjectMapper",
            "org.apache.kafka.common.protocol.Errors",
            "org.apache.kafka.common.metadata.MetadataRecordType",
            "org.apache.kafka.server.config.AbstractKafkaConfig");

    private EarlyLoading() {}

    /** Starts with what needs no logger. */
    static CompletableFuture<Void> beforeLogging() {
        return CompletableFuture.runAsync(LazyMBeans::install, THREAD);
    }

    /** Goes on with the classes that ask for loggers. */
    static CompletableFuture<Void> afterLogging(CompletableFuture<Void> begun) {
        return begun.thenRunAsync(EarlyLoading::loadTables, THREAD);
    }

    private static void loadTables() {
        try {
            for (String name : TABLES) {
                Class.forName(name);
            }
        } catch (ClassNotFoundException | LinkageError damaged) {
            LoggerFactory.getLogger(EarlyLoading.class)
                    .debug("a class cannot be loaded early; the bundle that needs it reports that", damaged);
        }
    }
}
