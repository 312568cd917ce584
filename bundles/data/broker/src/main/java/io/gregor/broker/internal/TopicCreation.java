package io.gregor.broker.internal;

import io.gregor.internal.broker.AutoTopicCreation;
import io.gregor.internal.broker.StreamsTopicCreation;
import io.gregor.shared.keys.NodeKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.transaction.TransactionLogConfig;
import org.apache.kafka.server.AutoTopicCreationManager;
import org.apache.kafka.server.DefaultAutoTopicCreationManager;
import org.apache.kafka.server.KRaftTopicCreator;
import org.apache.kafka.server.TopicCreator;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.quota.ControllerMutationQuota;
import org.apache.kafka.server.record.BrokerCompressionType;
import org.jspecify.annotations.Nullable;

/** Adapts Kafka's automatic topic creation and supplies the configs of internal topics. Shared: any thread. */
public final class TopicCreation implements AutoTopicCreation, StreamsTopicCreation, AutoCloseable {
    private final AutoTopicCreationManager kafka;
    private final Time time;

    private TopicCreation(AutoTopicCreationManager kafka, Time time) {
        this.kafka = kafka;
        this.time = time;
    }

    /** Creates topics over a channel to the controller, which its owner starts and shuts down. */
    public static TopicCreation over(
            NodeToControllerChannelManager channel,
            MetadataBarrier barrier,
            AbstractKafkaConfig config,
            GroupCoordinator groups,
            Time time) {
        TopicCreator creator = InternalTopicRefusals.around(
                new MetadataAwaitingTopicCreator(new KRaftTopicCreator(channel), barrier),
                config,
                barrier.served(),
                time);
        return of(creator, config, groups::groupMetadataTopicConfigs, time);
    }

    static TopicCreation of(
            TopicCreator creator, AbstractKafkaConfig config, Supplier<Map<String, String>> groupTopic, Time time) {
        return new TopicCreation(
                new DefaultAutoTopicCreationManager(
                        withoutAssignors(config),
                        groupTopic,
                        () -> transactionTopic(new TransactionLogConfig(config)),
                        () -> shareTopic(new ShareCoordinatorConfig(config)),
                        creator,
                        time),
                time);
    }

    /** To read the size of the offsets topic, Kafka's class instantiates the assignors, and would not find a plugin's. */
    private static AbstractKafkaConfig withoutAssignors(AbstractKafkaConfig config) {
        Map<String, Object> given = new HashMap<>(config.values());
        given.keySet().retainAll(config.originals().keySet());
        given.keySet().removeIf(key -> key.endsWith(".assignors"));
        Map<String, String> noProviders = Map.of(AbstractConfig.CONFIG_PROVIDERS_CONFIG, "");
        return new AbstractKafkaConfig(AbstractKafkaConfig.CONFIG_DEF, given, noProviders, false) {
            // Kafka's class sends num.partitions and the replication factor only if they are among the originals, so
            // those must be live too.
            @Override
            public Map<String, Object> originals() {
                return config.originals();
            }

            @Override
            protected @Nullable Object get(String key) {
                return NodeKey.is(key, NodeKey.Way.READ) ? config.values().get(key) : super.get(key);
            }
        };
    }

    @Override
    public List<MetadataResponseTopic> create(Set<String> names, @Nullable RequestContext client) {
        return client == null
                ? kafka.createTopics(names, ControllerMutationQuota.UNBOUNDED_CONTROLLER_MUTATION_QUOTA)
                : kafka.createTopics(names, ControllerMutationQuota.UNBOUNDED_CONTROLLER_MUTATION_QUOTA, client);
    }

    @Override
    public void create(Map<String, CreatableTopic> topics, RequestContext client, long keepErrorsMs) {
        kafka.createStreamsInternalTopics(topics, client, keepErrorsMs);
    }

    @Override
    public Map<String, String> errors(Set<String> names) {
        return kafka.getStreamsInternalTopicCreationErrors(names, time.milliseconds());
    }

    @Override
    public void close() {
        kafka.close();
    }

    private static Map<String, String> transactionTopic(TransactionLogConfig config) {
        return Map.of(
                TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
                "false",
                TopicConfig.COMPRESSION_TYPE_CONFIG,
                BrokerCompressionType.UNCOMPRESSED.name,
                TopicConfig.CLEANUP_POLICY_CONFIG,
                TopicConfig.CLEANUP_POLICY_COMPACT,
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
                Integer.toString(config.transactionTopicMinISR()),
                TopicConfig.SEGMENT_BYTES_CONFIG,
                Integer.toString(config.transactionTopicSegmentBytes()));
    }

    private static Map<String, String> shareTopic(ShareCoordinatorConfig config) {
        return Map.of(
                TopicConfig.CLEANUP_POLICY_CONFIG,
                TopicConfig.CLEANUP_POLICY_DELETE,
                TopicConfig.COMPRESSION_TYPE_CONFIG,
                BrokerCompressionType.PRODUCER.name,
                TopicConfig.SEGMENT_BYTES_CONFIG,
                Integer.toString(config.shareCoordinatorStateTopicSegmentBytes()),
                TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG,
                Integer.toString(config.shareCoordinatorStateTopicMinIsr()),
                TopicConfig.RETENTION_MS_CONFIG,
                "-1");
    }
}
