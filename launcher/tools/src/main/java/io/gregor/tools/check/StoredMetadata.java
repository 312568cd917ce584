package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.ServerConfigs;

/**
 * The metadata in a node's directory: the latest snapshot and the log after it. The files are only read and not locked,
 * so the node may be running; a batch that it has partly written is left out. Owned by the main thread.
 */
final class StoredMetadata {
    private static final int OFFSET_DIGITS = 20;

    private final MetadataDelta delta =
            new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();

    /** Kept beside the image, which takes no level that it does not support. */
    private final Map<String, Short> features = new TreeMap<>();

    /** Throws a {@link MetadataParseException} for a record that Gregor does not know. */
    StoredMetadata(Path folder) throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names = files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
        Optional<String> snapshot = names.stream()
                .filter(name -> name.matches("\\d{20}-\\d+\\.checkpoint"))
                .reduce((earlier, later) -> later);
        long nextOffset = 0;
        if (snapshot.isPresent()) {
            replay(folder.resolve(snapshot.get()), 0);
            nextOffset = Long.parseLong(snapshot.get().substring(0, OFFSET_DIGITS));
        }
        for (String name : names) {
            if (name.matches("\\d{20}\\.log")) {
                replay(folder.resolve(name), nextOffset);
            }
        }
    }

    private void replay(Path file, long fromOffset) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer content = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
            for (RecordBatch batch : MemoryRecords.readableRecords(content).batches()) {
                if (!batch.isControlBatch() && batch.baseOffset() >= fromOffset) {
                    batch.ensureValid();
                    batch.forEach(this::replay);
                }
            }
        }
    }

    private void replay(Record stored) {
        ApiMessage message = MetadataRecordSerde.INSTANCE
                .read(new ByteBufferAccessor(stored.value()), stored.valueSize())
                .message();
        if (message instanceof FeatureLevelRecord feature) {
            features.put(feature.name(), feature.featureLevel());
            return;
        }
        switch (MetadataRecordType.fromId(message.apiKey())) {
            case CONFIG_RECORD,
                    TOPIC_RECORD,
                    REMOVE_TOPIC_RECORD,
                    PARTITION_RECORD,
                    PARTITION_CHANGE_RECORD,
                    ACCESS_CONTROL_ENTRY_RECORD,
                    REMOVE_ACCESS_CONTROL_ENTRY_RECORD -> delta.replay(message);
            default -> {}
        }
    }

    /** An image with only the configs, topics and ACLs. */
    MetadataImage image() {
        return delta.apply(MetadataProvenance.EMPTY);
    }

    /** Reports whether Gregor supports the levels of the cluster's features. */
    void checkFeatures(NodeConfig config, Findings findings) {
        Map<String, VersionRange> supported = QuorumFeatures.defaultSupportedFeatureMap(
                config.values().getBoolean(ServerConfigs.UNSTABLE_FEATURE_VERSIONS_ENABLE_CONFIG));
        features.forEach((name, level) -> {
            VersionRange range = supported.getOrDefault(name, QuorumFeatures.DISABLED);
            if (!range.contains(level)) {
                findings.stops(
                        "the cluster has the feature " + name + "=" + level + ", and Gregor supports the levels "
                                + range,
                        level < range.min()
                                ? "raise it with kafka-features.sh upgrade"
                                : "lower it with kafka-features.sh downgrade, if Kafka allows that");
            } else if (name.equals(MetadataVersion.FEATURE_NAME)) {
                findings.fine(name + "=" + MetadataVersion.fromFeatureLevel(level) + " is supported");
            }
        });
    }
}
