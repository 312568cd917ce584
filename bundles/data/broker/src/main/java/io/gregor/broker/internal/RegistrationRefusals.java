package io.gregor.broker.internal;

import io.gregor.internal.node.NodeConfig;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.jspecify.annotations.Nullable;

/**
 * Names why the controller does not accept this broker. Kafka's lifecycle manager only retries. Owned by the thread of
 * the heartbeat channel; any thread may ask for {@link #timedOut}.
 *
 * <p>The controller may also refuse a broker that was killed, until the session of the previous process is over. So a
 * duplicate is reported only if it has other log directories and outlasts two sessions. The start is refused only at its
 * timeout, because the controller may have a longer session than this broker's file.
 */
public final class RegistrationRefusals {
    private static final String OTHER_ID = "give each broker a node.id of its own, and format the one that changes on"
            + " empty log directories; what its present ones hold is lost";

    private final NodeConfig config;
    private final Supplier<ClusterImage> cluster;
    private final Consumer<String> errors;
    private final Time time;
    private final AtomicBoolean isReported = new AtomicBoolean();
    private volatile @Nullable Refusal last;

    private record Refusal(Errors error, long sinceMs) {}

    /** Sends its lines to {@code errors}. */
    public RegistrationRefusals(NodeConfig config, Supplier<ClusterImage> cluster, Consumer<String> errors, Time time) {
        this.config = config;
        this.cluster = cluster;
        this.errors = errors;
        this.time = time;
    }

    /** Returns the same channel, with its responses shown to this object. */
    public NodeToControllerChannelManager watch(NodeToControllerChannelManager channel) {
        return new Watched(channel);
    }

    /** The line that refuses the start, with the last refusal of the controller or else the quorum's obstacle. */
    public String timedOut(Supplier<Optional<String>> obstacle) {
        Refusal refusal = last;
        String key = new QuorumConfig(config.values()).voters().isEmpty()
                ? QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG
                : QuorumConfig.QUORUM_VOTERS_CONFIG;
        String cause = refusal != null
                ? cause(refusal.error())
                : obstacle.get()
                        .orElseGet(() -> "no active controller has responded; check that a majority of the"
                                + " controllers runs and can be reached at " + key + "="
                                + String.join(",", config.values().getList(key)));
        return "broker could not be registered with the controllers in "
                + KRaftConfigs.INITIAL_BROKER_REGISTRATION_TIMEOUT_MS_CONFIG + "="
                + config.values().initialRegistrationTimeoutMs() + ": " + cause;
    }

    private String cause(Errors error) {
        if (error != Errors.DUPLICATE_BROKER_REGISTRATION) {
            return "the active controller refuses it with errorCode=" + error + "; that node's log has the reason";
        }
        return "node.id=" + config.nodeId() + " is in use by another broker"
                + registered().map(RegistrationRefusals::where).orElse("") + ": if that is a previous process of this"
                + " broker, stop it and wait for the controller's broker.session.timeout.ms; else " + OTHER_ID;
    }

    private void registration(BrokerRegistrationRequestData request, Errors error) {
        if (error == Errors.NONE) {
            last = null;
            isReported.set(false);
            return;
        }
        long nowMs = time.hiResClockMs();
        Refusal before = last;
        Refusal refusal = before != null && before.error() == error ? before : new Refusal(error, nowMs);
        last = refusal;
        if (error == Errors.DUPLICATE_BROKER_REGISTRATION
                && nowMs - refusal.sinceMs()
                        >= 2L * config.values().getInt(KRaftConfigs.BROKER_SESSION_TIMEOUT_MS_CONFIG)
                && registered()
                        .filter(other -> Collections.disjoint(other.directories(), request.logDirs()))
                        .isPresent()) {
            once(cause(error));
        }
    }

    /**
     * Whether this broker was unregistered, or another process has registered with its id, which it can while this broker
     * is fenced. The epoch is the offset of the registration, so only later metadata can show that it is gone.
     */
    private boolean isDisplaced(BrokerHeartbeatRequestData heartbeat) {
        if (registered().isEmpty() && heartbeat.currentMetadataOffset() > heartbeat.brokerEpoch()) {
            once("node.id=" + config.nodeId() + " was unregistered while it ran, so the controller ignores it: stop"
                    + " this broker, or restart it to register it again");
            return true;
        }
        Optional<BrokerRegistration> other = registered().filter(now -> now.epoch() > heartbeat.brokerEpoch());
        other.ifPresent(now -> once("node.id=" + config.nodeId() + " was taken over by another broker" + where(now)
                + ", so the controller ignores this one: stop the other, then restart this one; " + OTHER_ID));
        return other.isPresent();
    }

    private Optional<BrokerRegistration> registered() {
        return Optional.ofNullable(cluster.get().broker(config.nodeId()));
    }

    private static String where(BrokerRegistration broker) {
        return broker.listeners().values().stream()
                .map(listener -> listener.listener() + "://" + Utils.formatAddress(listener.host(), listener.port()))
                .sorted()
                .collect(Collectors.joining(",", " with advertised.listeners=", ""));
    }

    private void once(String line) {
        if (!isReported.getAndSet(true)) {
            errors.accept(line);
        }
    }

    private final class Watched implements NodeToControllerChannelManager {
        private final NodeToControllerChannelManager channel;

        Watched(NodeToControllerChannelManager channel) {
            this.channel = channel;
        }

        @Override
        public void sendRequest(
                AbstractRequest.Builder<? extends AbstractRequest> request, ControllerRequestCompletionHandler done) {
            channel.sendRequest(request, new ControllerRequestCompletionHandler() {
                @Override
                public void onTimeout() {
                    done.onTimeout();
                }

                @Override
                public void onComplete(ClientResponse response) {
                    if (response.responseBody() instanceof BrokerRegistrationResponse answer) {
                        registration(
                                (BrokerRegistrationRequestData) request.build().data(),
                                Errors.forCode(answer.data().errorCode()));
                    } else if (response.responseBody() instanceof BrokerHeartbeatResponse answer
                            && answer.data().errorCode() == Errors.STALE_BROKER_EPOCH.code()
                            && isDisplaced(
                                    (BrokerHeartbeatRequestData) request.build().data())) {
                        done.onTimeout(); // the same retry, without a warning for each heartbeat
                        return;
                    }
                    done.onComplete(response);
                }
            });
        }

        @Override
        public void start() {
            channel.start();
        }

        @Override
        public void shutdown() throws InterruptedException {
            channel.shutdown();
        }

        @Override
        public Optional<NodeApiVersions> controllerApiVersions() {
            return channel.controllerApiVersions();
        }

        @Override
        public long getTimeoutMs() {
            return channel.getTimeoutMs();
        }
    }
}
