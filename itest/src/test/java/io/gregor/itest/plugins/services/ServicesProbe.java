package io.gregor.itest.plugins.services;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.TopicSettings;
import io.gregor.api.cluster.Clients;
import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.cluster.ClusterTask;
import io.gregor.api.cluster.Topics;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;

/** A plugin that uses each service: a new API with commands as text, a filter with dead letters, and a task. Shared. */
public final class ServicesProbe implements RequestHandler, RecordFilter, TopicSettings, ClusterTask {
    static final short API_KEY = 10_300;

    private static final ConfigDef KEYS = new ConfigDef()
            .define(
                    "filter.letters.topic",
                    ConfigDef.Type.STRING,
                    "",
                    ConfigDef.Importance.HIGH,
                    "takes the bad records");

    private final String instance = UUID.randomUUID().toString();
    private final Map<String, Queue<String>> seen = new ConcurrentHashMap<>();
    private Topics topics;
    private ClusterState state;
    private ClusterMetadata metadata;
    private ClusterAdmin cluster;
    private Clients clients;
    private Admin admin;
    private CompletionStage<?> early;
    private volatile Lease held;

    void activate() {
        admin = cluster.admin();
        early = admin.describeCluster()
                .clusterId()
                .toCompletionStage()
                .thenCombine(state.read("probe"), (id, all) -> all);
    }

    @Override
    public void handle(Request request) {
        command(request.context(), UTF_8.decode(request.bodyBytes()).toString().split(" "))
                .whenComplete((result, fault) -> {
                    if (fault == null) {
                        request.respondBytes(UTF_8.encode(String.valueOf(result)));
                    } else {
                        request.respondError(fault);
                    }
                });
    }

    private CompletionStage<?> command(RequestContext caller, String[] words) {
        return switch (words[0]) {
            case "early" -> early;
            case "append" -> topics.append(caller, new ProducerRecord<>(words[1], words[2].getBytes(UTF_8)));
            case "own-append" -> topics.append(new ProducerRecord<>(words[1], words[2].getBytes(UTF_8)));
            case "follow" -> follow(caller, words[1]);
            case "put" -> state.put("probe", words[1], words[2]);
            case "count" -> count(Integer.parseInt(words[1]));
            case "read" -> state.read("probe").thenApply(all -> all.get(words[1]));
            case "create" ->
                admin.createTopics(List.of(new NewTopic(words[1], 1, (short) 1)))
                        .all()
                        .toCompletionStage();
            case "directories" ->
                admin.describeLogDirs(metadata.brokers().stream()
                                .map(ClusterMetadata.Broker::id)
                                .toList())
                        .allDescriptions()
                        .toCompletionStage()
                        .thenApply(all -> new TreeSet<>(all.keySet()));
            default -> CompletableFuture.completedFuture(atOnce(caller, words));
        };
    }

    /** Adds one to a counter so many times, while it keeps another key busy. */
    private CompletionStage<?> count(int times) {
        return times == 0
                ? CompletableFuture.completedFuture("counted")
                : state.read("probe").thenCompose(all -> {
                    state.put("probe", "busy", instance);
                    String next = Integer.toString(Integer.parseInt(all.getOrDefault("count", "0")) + 1);
                    return state.compareAndSet("probe", "count", all.get("count"), next)
                            .thenCompose(isSet -> count(isSet ? times - 1 : times));
                });
    }

    private Object atOnce(RequestContext caller, String[] words) {
        return switch (words[0]) {
            case "seen" -> String.join(" ", seen.get(words[1]));
            case "epoch" -> held != null && held.isHeld() ? held.epoch() : 0;
            case "topic" ->
                metadata.topic(words[1]) + " "
                        + metadata.settings(words[1], KEYS).map(AbstractConfig::values);
            case "brokers" -> metadata.brokers();
            case "may-read" -> clients.isAllowed(caller, AclOperation.READ, ResourceType.TOPIC, words[1]);
            case "may-act" ->
                clients.isAllowed(caller, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, "kafka-cluster");
            case "throttle" -> {
                clients.throttle(caller, Duration.ofMillis(300));
                yield "";
            }
            default -> instance;
        };
    }

    private CompletionStage<?> follow(RequestContext caller, String topic) {
        Queue<String> values = seen.computeIfAbsent(topic, first -> new ConcurrentLinkedQueue<>());
        CompletableFuture<String> begun = new CompletableFuture<>();
        return CompletableFuture.anyOf(begun, topics.follow(caller, topic, Topics.Start.EARLIEST, records -> {
            records.forEach(record -> values.add(new String(record.value(), UTF_8)));
            begun.complete("following");
        }));
    }

    @Override
    public ConfigDef topicSettings() {
        return KEYS;
    }

    @Override
    public void filterWrite(WrittenRecords records) {
        var record = records.iterator().next();
        String value = UTF_8.decode(record.value()).toString();
        if (value.equals("slow")) {
            clients.throttle(records.context(), Duration.ofMillis(300));
        } else if (value.equals("who")) {
            RequestContext writer = records.context();
            record.replaceValue(UTF_8.encode(writer.principal + "@" + writer.clientAddress.getHostAddress()));
        } else if (value.startsWith("bad")) {
            records.suspend(
                    topics.append(new ProducerRecord<>(
                            records.settings().getString("filter.letters.topic"), value.getBytes(UTF_8))),
                    Duration.ofMinutes(1),
                    stored -> record.replaceValue(UTF_8.encode(stored.toString())));
        }
    }

    @Override
    public String name() {
        return "probe";
    }

    @Override
    public void run(Lease lease) throws Exception {
        String before = state.read("probe").toCompletableFuture().get().getOrDefault("epochs", "");
        lease.put("epochs", before + lease.epoch() + " ").toCompletableFuture().get();
        held = lease;
        new CountDownLatch(1).await();
    }
}
