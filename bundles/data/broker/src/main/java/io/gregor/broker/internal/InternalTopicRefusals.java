package io.gregor.broker.internal;

import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.keys.InternalTopic;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.TopicCreator;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once of each internal topic that needs more brokers than the cluster has. It takes these refusals out of the
 * response, because Kafka's code would log one for each retry of a client. The factor is never lowered. Shared: any
 * thread.
 */
final class InternalTopicRefusals implements TopicCreator {
    /** A node with several controllers is part of a larger cluster, whose other brokers get this time to register. */
    static final long GRACE_MS = 60_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(InternalTopicRefusals.class);

    private final TopicCreator controller;
    private final AbstractKafkaConfig config;
    private final IntSupplier brokers;
    private final Consumer<String> warnings;
    private final Time time;
    private final long graceMs;
    private final Map<InternalTopic, Long> firstRefusedMs = new ConcurrentHashMap<>();
    private final Set<InternalTopic> reported = ConcurrentHashMap.newKeySet();

    /** The supplier counts the registered brokers. */
    InternalTopicRefusals(
            TopicCreator controller,
            AbstractKafkaConfig config,
            IntSupplier brokers,
            Consumer<String> warnings,
            Time time) {
        this.controller = controller;
        this.config = config;
        this.brokers = brokers;
        this.warnings = warnings;
        this.time = time;
        QuorumConfig quorum = new QuorumConfig(config);
        this.graceMs = quorum.voters().size() > 1 || quorum.bootstrapServers().size() > 1 ? GRACE_MS : 0;
    }

    static TopicCreator around(TopicCreator controller, AbstractKafkaConfig config, ServedMetadata served, Time time) {
        return new InternalTopicRefusals(
                controller, config, () -> served.image().cluster().brokers().size(), LOGGER::warn, time);
    }

    @Override
    public CompletableFuture<CreateTopicsResponse> createTopicWithPrincipal(
            RequestContext client, CreateTopicsRequest.Builder request) {
        return controller.createTopicWithPrincipal(client, request).thenApply(this::withoutNamed);
    }

    @Override
    public CompletableFuture<CreateTopicsResponse> createTopicWithoutPrincipal(CreateTopicsRequest.Builder request) {
        return controller.createTopicWithoutPrincipal(request).thenApply(this::withoutNamed);
    }

    private CreateTopicsResponse withoutNamed(CreateTopicsResponse response) {
        CreateTopicsResponseData rest = new CreateTopicsResponseData();
        int registered = brokers.getAsInt();
        for (CreateTopicsResponseData.CreatableTopicResult result :
                response.data().topics()) {
            Optional<InternalTopic> lacking = InternalTopic.named(result.name())
                    .filter(topic -> result.errorCode() == Errors.INVALID_REPLICATION_FACTOR.code()
                            && topic.factor(config) > registered);
            lacking.ifPresentOrElse(
                    topic -> refused(topic, registered), () -> rest.topics().add(result.duplicate()));
        }
        return new CreateTopicsResponse(rest);
    }

    private void refused(InternalTopic topic, int registered) {
        long nowMs = time.hiResClockMs();
        if (nowMs - firstRefusedMs.computeIfAbsent(topic, first -> nowMs) >= graceMs && reported.add(topic)) {
            warnings.accept(topic.lacksBrokers(config, Math.max(1, registered)));
        }
    }
}
