package io.gregor.benchmarks.floor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/** A folder for each partition, with its topic's id and one segment. It syncs nothing. Owned by the main thread. */
final class FloorTopics {
    private static final String ID_FILE = "partition.metadata";

    private final Path directory;
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<Uuid, Map<Integer, FloorLog>> logs = new HashMap<>();

    /** Opens the partitions that the directory has. */
    FloorTopics(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        try (var folders = Files.newDirectoryStream(directory, "*[0-9]")) {
            for (Path folder : folders) {
                String name = folder.toFile().getName();
                int dash = name.lastIndexOf('-');
                open(
                        name.substring(0, dash),
                        Integer.parseInt(name.substring(dash + 1)),
                        Uuid.fromString(Files.readString(folder.resolve(ID_FILE))));
            }
        }
    }

    Map<String, Uuid> ids() {
        return ids;
    }

    int size(Uuid id) {
        return logs.get(id).size();
    }

    FloorLog log(Uuid id, int partition) {
        return logs.get(id).get(partition);
    }

    Uuid create(String topic, int partitions) throws IOException {
        Uuid id = Uuid.randomUuid();
        for (int partition = 0; partition < partitions; partition++) {
            Files.writeString(Files.createDirectories(folder(topic, partition)).resolve(ID_FILE), id.toString());
            open(topic, partition, id);
        }
        return id;
    }

    void delete(String topic) throws IOException {
        for (int partition : logs.remove(ids.remove(topic)).keySet()) {
            Utils.delete(folder(topic, partition).toFile());
        }
    }

    private void open(String topic, int partition, Uuid id) throws IOException {
        ids.put(topic, id);
        logs.computeIfAbsent(id, unused -> new HashMap<>()).put(partition, new FloorLog(folder(topic, partition)));
    }

    private Path folder(String topic, int partition) {
        return directory.resolve(topic + "-" + partition);
    }
}
