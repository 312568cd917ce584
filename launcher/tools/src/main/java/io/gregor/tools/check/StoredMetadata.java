package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import io.gregor.tools.metadata.MetadataFolder;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.controller.QuorumFeatures;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.VersionRange;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.ServerConfigs;

/** What {@code gregor check} needs of the metadata in a node's directory. The node may be running. Owned by the main thread. */
final class StoredMetadata {
    private static final int ATTEMPTS = 3;

    private final MetadataDelta delta =
            new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();

    /** Kept beside the image, which takes no level that it does not support. */
    private final Map<String, Short> features = new TreeMap<>();

    private final boolean isOnlyBrokerConfigs;
    private Optional<Path> torn = Optional.empty();
    private VoterSet voters = VoterSet.empty();

    private StoredMetadata(boolean isOnlyBrokerConfigs) {
        this.isOnlyBrokerConfigs = isOnlyBrokerConfigs;
    }

    /** Throws a {@code MetadataParseException} for a record that Gregor does not know. */
    static StoredMetadata all(Path folder) throws IOException {
        return read(folder, false);
    }

    /** Reads only the voters and the configs of brokers, so that the heap does not grow with the topics. */
    static StoredMetadata brokerConfigs(Path folder, Findings findings) throws IOException {
        StoredMetadata stored = read(folder, true);
        stored.torn.ifPresent(
                file -> findings.unchecked("what is stored after a torn or damaged batch in file=" + file, ""));
        return stored;
    }

    /** Returns the last voters in the log; none for a static quorum. */
    VoterSet voters() {
        return voters;
    }

    /** Begins again if the running node deletes a file, or cuts one that is mapped, which causes an InternalError. */
    private static StoredMetadata read(Path folder, boolean isOnlyBrokerConfigs) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                StoredMetadata stored = new StoredMetadata(isOnlyBrokerConfigs);
                stored.replayFolder(folder);
                return stored;
            } catch (NoSuchFileException | InternalError changed) {
                if (attempt == ATTEMPTS) {
                    throw new IOException("the files keep changing: " + changed, changed);
                }
            }
        }
    }

    /** A crash may tear the end of the last segment. A start cuts that off, so it does not fail the check of a start. */
    private void replayFolder(Path path) throws IOException {
        MetadataFolder folder = new MetadataFolder(path);
        folder.readSnapshot(this::replay);
        Optional<MetadataFolder.Tear> tear = folder.readLog(this::replay);
        if (tear.isPresent() && !isOnlyBrokerConfigs) {
            throw tear.get().cause();
        }
        torn = tear.map(MetadataFolder.Tear::file);
        voters = folder.voters();
    }

    private void replay(RecordBatch batch) {
        if (!batch.isControlBatch()) {
            batch.forEach(this::replay);
        }
    }

    private void replay(Record stored) {
        if (isOnlyBrokerConfigs && type(stored) != MetadataRecordType.CONFIG_RECORD.id()) {
            return;
        }
        ApiMessage message = MetadataFolder.message(stored);
        if (isOnlyBrokerConfigs && ((ConfigRecord) message).resourceType() != ConfigResource.Type.BROKER.id()) {
            return;
        }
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

    /** The type follows the version of the record's frame. */
    private static int type(Record stored) {
        ByteBufferAccessor frame = new ByteBufferAccessor(stored.value());
        frame.readUnsignedVarint();
        return frame.readUnsignedVarint();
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
