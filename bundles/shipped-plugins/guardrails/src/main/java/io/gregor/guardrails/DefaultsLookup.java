package io.gregor.guardrails;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.cluster.ClusterAdmin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.KafkaThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this broker and the controller for the {@link TopicDefaults}, when a request needs them and the last answer is old.
 * The controller tells its own only in the result of a creation, so it gets one to validate. Shared: any thread.
 */
final class DefaultsLookup {
    static final long MAX_WAIT_MS = 10_000;

    /** With an earlier answer at hand, an absent controller must not hold up clients. */
    private static final long RENEWAL_WAIT_MS = 500;

    private static final long FRESH_MS = 30_000;
    private static final Logger LOGGER = LoggerFactory.getLogger(Guardrails.class);

    private final ClusterAdmin cluster;
    private final ConfigResource broker;
    private final Time time;
    private volatile Config ofBroker = new Config(List.of());
    private volatile TopicDefaults.Size ofController = TopicDefaults.Size.UNKNOWN;

    @GuardedBy("this")
    private @Nullable CompletableFuture<TopicDefaults> answer;

    @GuardedBy("this")
    private long askedMs;

    DefaultsLookup(ClusterAdmin cluster, int nodeId, Time time) {
        this.cluster = cluster;
        this.broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(nodeId));
        this.time = time;
    }

    /** Never blocks. The result never fails; it has the last known values of what cannot be learned in time. */
    synchronized CompletableFuture<TopicDefaults> current() {
        long nowMs = time.hiResClockMs();
        if (answer == null || nowMs - askedMs >= FRESH_MS) {
            askedMs = nowMs;
            CompletableFuture<TopicDefaults> next = new CompletableFuture<TopicDefaults>()
                    .completeOnTimeout(known(), answer == null ? MAX_WAIT_MS : RENEWAL_WAIT_MS, TimeUnit.MILLISECONDS);
            answer = next;
            KafkaThread.daemon("gregor-guardrails-defaults", () -> {
                        ask(this::askBroker);
                        ask(this::askController);
                        next.obtrudeValue(known()); // a late answer serves the next requests
                    })
                    .start();
        }
        return answer;
    }

    private TopicDefaults known() {
        return TopicDefaults.of(ofBroker, ofController);
    }

    private void askBroker() {
        var options = new DescribeConfigsOptions().timeoutMs((int) MAX_WAIT_MS);
        ofBroker = Objects.requireNonNull(
                join(cluster.admin().describeConfigs(List.of(broker), options).all())
                        .get(broker));
    }

    private void askController() {
        String probe = "guardrails-probe-" + UUID.randomUUID(); // a name that no client can have taken
        CreateTopicsResult result = cluster.admin()
                .createTopics(
                        List.of(new NewTopic(probe, Optional.empty(), Optional.empty())),
                        new CreateTopicsOptions().validateOnly(true).timeoutMs((int) MAX_WAIT_MS));
        ofController = new TopicDefaults.Size(join(result.numPartitions(probe)), join(result.replicationFactor(probe)));
    }

    private static <T> T join(KafkaFuture<T> result) {
        return result.toCompletionStage().toCompletableFuture().join();
    }

    private static void ask(Runnable question) {
        try {
            question.run();
        } catch (RuntimeException fault) {
            LOGGER.warn(
                    "the defaults of topics cannot be read, so guard rails judge only those that they know: {}",
                    Errors.maybeUnwrapException(fault).toString());
        }
    }
}
