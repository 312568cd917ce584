package io.gregor.internal.storage;

import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * Describes a log directory for display. Immutable.
 *
 * @param path the absolute path
 * @param id empty for a directory that had failed before the node started
 * @param state {@code online}, {@code cordoned} (online, gets no new logs) or {@code failed}
 * @param partitions how many partitions are served from it
 * @param bytes the size of all logs in it, including future logs
 * @param futures how many partitions are being moved into it
 */
public record DirectoryRow(String path, Optional<Uuid> id, String state, int partitions, long bytes, int futures) {}
