package io.gregor.itest.faults;

import io.gregor.itest.GregorProcess.Finished;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** Shared: any thread. A node on a host of its own, where every port is free. */
public interface Node {
    /** The plaintext listener CLIENT, which never changes. */
    int CLIENT_PORT = 9092;

    /** The plaintext listener CONTROLLER. */
    int CONTROLLER_PORT = 9093;

    /** The plaintext listener REPLICATION, which is the inter-broker listener at first. */
    int REPLICATION_PORT = 9094;

    int id();

    /** The host's IP address: 10.77.0.ID. */
    String address();

    Path home();

    /** Holds the log directories and the metadata log. On most nodes, it is the only log directory. */
    default Path dataDirectory() {
        return home().resolve("data");
    }

    /** The entries of {@code log.dirs} for the next start. */
    List<Path> logDirectories();

    /** The directory in which the metadata log has its folder. */
    Path metadataDirectory();

    /** The first log directory that has a folder with this name. */
    default Optional<Path> logDirectoryOf(TopicPartition partition) {
        return logDirectories().stream()
                .filter(directory -> Files.isDirectory(directory.resolve(partition.toString())))
                .findFirst();
    }

    /** Formats the directories that are empty. */
    void format();

    /** Whether the process exists. It may be starting, paused or cut off. */
    boolean isAlive();

    /** Of the latest start. */
    long pid();

    /** Starts the process unless it is alive, and returns at once. */
    void start();

    /** Sends SIGKILL and waits for the end. */
    void kill();

    /** Sends SIGTERM and waits for the end. */
    void stop();

    /** Allows the present process to end by itself, which is a finding otherwise. The caller starts it again. */
    void mayEnd();

    /** Sends a command to Gregor's shell. Throws if the node is down, or gives no response in 90 seconds. */
    Finished shell(String command);
}
