package io.gregor.node.internal.directory;

import io.gregor.shared.disk.DiskAccess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.metadata.properties.MetaProperties;
import org.apache.kafka.metadata.properties.MetaPropertiesEnsemble;
import org.apache.kafka.metadata.properties.PropertiesUtils;
import org.apache.kafka.raft.FileQuorumStateStore;
import org.apache.kafka.snapshot.Snapshots;
import org.apache.kafka.storage.internals.log.LocalLog;

/** Reads what a log directory holds, without changing it. Immutable. */
public final class DirectoryContent {
    static final String METADATA_LOG = LocalLog.logDirName(Topic.CLUSTER_METADATA_TOPIC_PARTITION);

    /** What file systems and storage appliances put on a new volume, such as .zfs, .snapshot, #recycle or @eaDir. */
    private static final Pattern OF_FILE_SYSTEM =
            Pattern.compile("[.#@~$].*|lost\\+found|a?quota\\.(user|group)|System Volume Information");

    private static final String BOOTSTRAP_SNAPSHOT =
            Snapshots.filenameFromSnapshotId(Snapshots.BOOTSTRAP_SNAPSHOT_ID) + Snapshots.SUFFIX;

    private DirectoryContent() {}

    public static Path metaFile(Path directory) {
        return directory.resolve(MetaPropertiesEnsemble.META_PROPERTIES_NAME);
    }

    /** Kafka's parser takes a file without any known key for one of a ZooKeeper broker; this one refuses it. */
    public static MetaProperties parse(Path file) throws IOException {
        Properties properties = PropertiesUtils.readPropertiesFile(file.toString());
        if (!properties.containsKey("version") && !properties.containsKey("broker.id")) {
            throw new IOException("version was not found.");
        }
        return new MetaProperties.Builder(properties).build();
    }

    /** Returns the sorted names in a directory without those of the file system; none if it is missing. */
    public static List<String> entries(Path directory) {
        try (Stream<Path> found = Files.list(directory)) {
            return found.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> !OF_FILE_SYSTEM.matcher(name).matches())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (IOException unreadable) {
            throw DiskAccess.explain(directory, unreadable);
        }
    }

    /** Whether this is a folder with a segment that is not empty. */
    public static boolean hasSegments(Path folder) {
        File[] segments = folder.toFile().listFiles(file -> file.getName().endsWith(".log") && file.length() > 0);
        return segments != null && segments.length > 0;
    }

    /** Whether the directory has metadata that a quorum has written. */
    static boolean hasMetadataRecords(Path directory) {
        Path folder = directory.resolve(METADATA_LOG);
        return hasSegments(folder)
                || entries(folder).stream()
                        .anyMatch(name -> name.endsWith(Snapshots.SUFFIX) && !name.equals(BOOTSTRAP_SNAPSHOT));
    }

    /** Whether the directory has a metadata log, or is formatted for one and has not been used yet. */
    static boolean hasMetadata(Path directory) {
        List<String> names = entries(directory.resolve(METADATA_LOG));
        if (names.isEmpty()) {
            return entries(directory)
                    .equals(List.of("bootstrap.checkpoint", MetaPropertiesEnsemble.META_PROPERTIES_NAME));
        }
        boolean isUsed = names.contains(FileQuorumStateStore.DEFAULT_FILE_NAME);
        return names.stream()
                .filter(name -> !(isUsed && name.equals(BOOTSTRAP_SNAPSHOT)))
                .anyMatch(name -> name.endsWith(".log") || name.endsWith(Snapshots.SUFFIX));
    }
}
