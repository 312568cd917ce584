package io.gregor.broker.internal;

import io.gregor.internal.node.NodeConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.raft.KRaftConfigs;

/**
 * Warns once of each address that this broker and another unfenced one both advertise. Owned by the metadata loader
 * thread.
 *
 * <p>A new pod can get the IP address of one that was killed and is not fenced yet. So such an address must stay shared
 * for two sessions. The controller's idle records bring the images that end this wait.
 */
public final class SharedAddresses implements MetadataPublisher {
    private static final Predicate<String> IS_REUSABLE =
            Pattern.compile("(?!127\\.|::1$)([\\d.]+|.*:.*)").asMatchPredicate();

    private final int brokerId;
    private final LongSupplier epoch;
    private final long graceMs;
    private final Consumer<String> warnings;
    private final Time time;
    private final Map<Endpoint, Long> dueMs = new HashMap<>();
    private final Set<Endpoint> reported = new HashSet<>();

    /** The broker epoch tells this process from the previous one, which may have had another address. */
    public SharedAddresses(NodeConfig config, LongSupplier epoch, Consumer<String> warnings, Time time) {
        this.brokerId = config.nodeId();
        this.epoch = epoch;
        this.graceMs = 2L * config.values().getInt(KRaftConfigs.BROKER_SESSION_TIMEOUT_MS_CONFIG);
        this.warnings = warnings;
        this.time = time;
    }

    @Override
    public String name() {
        return "SharedAddresses id=" + brokerId;
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        if (delta.clusterDelta() != null || !dueMs.isEmpty()) {
            check(image.cluster());
        }
    }

    @Override
    public void close() {}

    void check(ClusterImage cluster) {
        BrokerRegistration own = cluster.broker(brokerId);
        List<Endpoint> shared = own == null || own.fenced() || own.epoch() != epoch.getAsLong()
                ? List.of()
                : own.listeners().values().stream()
                        .filter(listener -> !reported.contains(listener)
                                && brokersAt(cluster, listener).size() > 1)
                        .toList();
        dueMs.keySet().retainAll(shared);
        long nowMs = time.hiResClockMs();
        Map<String, Endpoint> due = new TreeMap<>();
        for (Endpoint listener : shared) {
            if (dueMs.computeIfAbsent(listener, first -> nowMs + (IS_REUSABLE.test(first.host()) ? graceMs : 0))
                    <= nowMs) {
                due.put(listener.listener() + "://" + Utils.formatAddress(listener.host(), listener.port()), listener);
            }
        }
        if (!due.isEmpty()) {
            reported.addAll(due.values());
            warnings.accept("advertised.listeners=" + String.join(",", due.keySet()) + " is the same on brokers="
                    + due.values().stream()
                            .flatMap(listener -> brokersAt(cluster, listener).stream())
                            .distinct()
                            .sorted()
                            .map(String::valueOf)
                            .collect(Collectors.joining(","))
                    + ", so the clients and followers that use it reach the wrong broker: let each broker advertise a"
                    + " host or port that leads to it alone, not localhost in a container or a load balancer for all");
        }
    }

    private static List<Integer> brokersAt(ClusterImage cluster, Endpoint own) {
        return cluster.brokers().values().stream()
                .filter(broker -> {
                    Endpoint other = broker.listeners().get(own.listener());
                    return !broker.fenced()
                            && other != null
                            && other.port() == own.port()
                            && other.host().equalsIgnoreCase(own.host());
                })
                .map(BrokerRegistration::id)
                .toList();
    }
}
