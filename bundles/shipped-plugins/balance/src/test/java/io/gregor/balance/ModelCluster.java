package io.gregor.balance;

import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterHealth;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.testing.Fake;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Time;

/**
 * The cluster of the simulation, and the services through which the plugin sees it. It is also the clock: replicas copy
 * while the plugin sleeps. The plugin sees its own changes only after a lag. Owned by the test's thread.
 */
final class ModelCluster implements Time, ClusterMetadata, ClusterHealth, NodeSettings {
    private static final long UNTHROTTLED_BYTES_PER_SECOND = 200_000_000;

    record ModelTopic(Uuid id, Map<String, String> settings, List<ModelPartition> partitions) {}

    final Map<Integer, ModelBroker> brokers = new TreeMap<>();
    final Map<String, ModelTopic> topics = new TreeMap<>();
    final Map<String, String> defaults = new HashMap<>();
    long lagMs = 40;
    boolean isUpdating;

    private final Map<String, Topic> seenTopics = new HashMap<>();
    private final Map<Integer, List<Directory>> seenDirectories = new HashMap<>();
    private final Map<String, Map<String, String>> seenSettings = new HashMap<>();
    private List<Broker> seenBrokers = List.of();
    private SettingsOwner owner;
    private long nowMs = 1_000_000;
    private long publishAtMs = Long.MAX_VALUE;

    void addBroker(String rack, int disks) {
        brokers.put(brokers.size() + 1, new ModelBroker(brokers.size() + 1, rack, disks));
    }

    ModelPartition addPartition(String topic, long sizeBytes, List<Integer> replicas) {
        List<ModelPartition> all = topics.computeIfAbsent(
                        topic,
                        first -> new ModelTopic(new Uuid(topic.hashCode(), nowMs), new HashMap<>(), new ArrayList<>()))
                .partitions;
        all.add(new ModelPartition(new TopicPartition(topic, all.size()), sizeBytes, replicas, brokers));
        return all.get(all.size() - 1);
    }

    Stream<ModelPartition> partitions() {
        return topics.values().stream().flatMap(topic -> topic.partitions.stream());
    }

    /** All rates and throttled replicas, as {@code KEY=VALUE} and {@code TOPIC=VALUE}. */
    List<String> throttles() {
        List<String> all = new ArrayList<>();
        Stream.concat(Throttles.RATES.stream(), Stream.of(BalanceSettings.OWN_RATE))
                .filter(defaults::containsKey)
                .forEach(key -> all.add(key + "=" + defaults.get(key)));
        topics.forEach((name, topic) -> Stream.ofNullable(topic.settings.get(Throttles.REPLICAS))
                .forEach(value -> all.add(name + "=" + value)));
        return all;
    }

    void publishLater() {
        publishAtMs = Math.min(publishAtMs, nowMs + lagMs);
    }

    /** Lets the cluster react to what the test has changed, and shows it to the plugin. */
    void publishNow() {
        publishAtMs = nowMs;
        sleep(0);
    }

    @Override
    public void sleep(long ms) {
        nowMs += ms;
        boolean isDue = nowMs >= publishAtMs;
        for (ModelTopic topic : topics.values()) {
            for (ModelPartition one : topic.partitions) {
                isDue |= one.advance(id -> rate(topic, one, id) * ms / 1000, rate(Throttles.RATES.get(1)) * ms / 1000);
            }
        }
        if (isDue) {
            publish();
        }
    }

    private long rate(ModelTopic topic, ModelPartition one, int id) {
        boolean isThrottled = List.of(
                        topic.settings.getOrDefault(Throttles.REPLICAS, "").split(","))
                .contains(one.name.partition() + ":" + id);
        return isThrottled ? rate(Throttles.RATES.get(0)) : UNTHROTTLED_BYTES_PER_SECOND;
    }

    private long rate(String key) {
        return defaults.containsKey(key) ? Long.parseLong(defaults.get(key)) : UNTHROTTLED_BYTES_PER_SECOND;
    }

    private void publish() {
        publishAtMs = Long.MAX_VALUE;
        seenBrokers = brokers.values().stream()
                .filter(one -> one.isRegistered)
                .map(one -> new Broker(one.id, Optional.of(one.rack), one.isFenced(), false))
                .toList();
        brokers.forEach((id, one) -> {
            seenDirectories.put(
                    id,
                    one.onlineDisks()
                            .filter(disk -> one.isRegistered)
                            .map(disk -> new Directory(one.disks.get(disk), one.isCordoned(disk)))
                            .toList());
            seenSettings.put(id.toString(), Map.copyOf(one.settings));
        });
        seenTopics.clear();
        topics.forEach((name, one) -> seenTopics.put(
                name,
                new Topic(
                        name,
                        one.id,
                        Map.copyOf(one.settings),
                        one.partitions.stream().map(ModelPartition::described).toList())));
        if (!defaults.equals(seenSettings.put("", Map.copyOf(defaults)))) {
            owner.prepare(defaults).run();
        }
    }

    @Override
    public long milliseconds() {
        return nowMs;
    }

    @Override
    public long nanoseconds() {
        return nowMs * 1_000_000;
    }

    @Override
    public Owned own(String prefix, SettingsOwner first) {
        owner = first;
        return () -> {};
    }

    @Override
    public CompletionStage<Map<Integer, Report>> reports() {
        return CompletableFuture.completedFuture(Map.of(1, new Report(isUpdating, 0, 0)));
    }

    @Override
    public CompletionStage<Probe> probe(int brokerId) {
        return CompletableFuture.completedFuture(
                Set.of(ModelBroker.Life.STOPPED, ModelBroker.Life.STARTING).contains(brokers.get(brokerId).life)
                        ? Probe.REFUSE
                        : Probe.ACCEPT);
    }

    @Override
    public int nodeId() {
        return 1;
    }

    @Override
    public List<Broker> brokers() {
        return seenBrokers;
    }

    @Override
    public List<Directory> directories(int brokerId) {
        return seenDirectories.getOrDefault(brokerId, List.of());
    }

    @Override
    public Map<String, String> brokerSettings(String broker, Set<String> keys) {
        Map<String, String> values = new HashMap<>(seenSettings.get(broker));
        values.keySet().retainAll(keys);
        return values;
    }

    @Override
    public Set<String> topicNames() {
        return Set.copyOf(seenTopics.keySet());
    }

    @Override
    public Optional<Topic> topic(String name) {
        return Optional.ofNullable(seenTopics.get(name));
    }

    @Override
    public Optional<AbstractConfig> settings(String topic, ConfigDef keys) {
        throw Fake.unexpected("settings");
    }
}
