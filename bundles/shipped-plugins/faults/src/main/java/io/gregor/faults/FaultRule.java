package io.gregor.faults;

import io.gregor.rules.ClientSelector;
import io.gregor.rules.Names;
import io.gregor.rules.RuleJson;
import io.gregor.shared.messages.TopicFields;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestContext;

/**
 * A fault as a setting stores it: its effect, the requests that it hits, and its end. Mistakes are
 * IllegalArgumentExceptions for the user. Shared: any thread.
 */
final class FaultRule {
    static final String PREFIX = "faults.rule.";
    static final List<String> SELECTORS = List.of("api", "topic", "client", "principal", "except", "node");
    static final long MAX_LIFE_MS = TimeUnit.DAYS.toMillis(1);

    private static final int MAX_TIMES = 1_000;

    final String name;
    final RuleJson json;
    final Effect effect;
    final Names topics;

    /** How often it may hit in the whole cluster; 0 means without a limit. */
    final int times;

    final long untilMs;

    /** When this node has learned of it. */
    final long seenMs;

    /** On this broker. */
    final LongAdder hits = new LongAdder();

    private final Set<ApiKeys> apis;
    private final ClientSelector clients;
    private final List<Long> nodes;
    private final Set<Runnable> delays = ConcurrentHashMap.newKeySet();
    private volatile boolean isRemoved;

    FaultRule(String name, RuleJson json, long seenMs) {
        this.seenMs = seenMs;
        this.name = RuleJson.checkName(name);
        this.json = json.only(Stream.concat(Stream.of("effect", "times", "until"), SELECTORS.stream())
                .toList());
        effect = Effect.parse(json.text("effect", ""));
        topics = new Names(json.texts("topic"));
        clients = ClientSelector.of(json);
        nodes = json.texts("node").stream()
                .map(id -> number("node", id, 0, Integer.MAX_VALUE))
                .toList();
        times = json.texts("times").isEmpty() ? 0 : (int) number("times", json.text("times", ""), 1, MAX_TIMES);
        untilMs = number("until", json.text("until", ""), 0, Long.MAX_VALUE);
        apis = json.texts("api").isEmpty()
                ? defaultApis()
                : json.texts("api").stream().map(this::api).collect(Collectors.toUnmodifiableSet());
    }

    private static long number(String key, String text, long min, long max) {
        long number = text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
        if (number < min || number > max) {
            throw new IllegalArgumentException(key + "=" + text + " must be a number from " + min + " to " + max);
        }
        return number;
    }

    /** Those that applications send and filters see. */
    static Stream<ApiKeys> clientApis() {
        return ApiKeys.brokerApis().stream()
                .filter(api -> !api.clusterAction && api != ApiKeys.SASL_HANDSHAKE && api != ApiKeys.SASL_AUTHENTICATE);
    }

    private Set<ApiKeys> defaultApis() {
        if (effect.kind() == Effect.Kind.LOSE_RESPONSE) {
            return Set.of(ApiKeys.PRODUCE);
        }
        return hasTopics()
                ? Set.of(ApiKeys.PRODUCE, ApiKeys.FETCH)
                : clientApis().filter(api -> api != ApiKeys.API_VERSIONS).collect(Collectors.toUnmodifiableSet());
    }

    private ApiKeys api(String typed) {
        ApiKeys api = clientApis()
                .filter(one -> one.name.equalsIgnoreCase(typed.replace("_", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "api=" + typed + " must be one that clients send, such as Produce, Fetch or OffsetCommit"));
        if (hasTopics() && !canSelectTopics(api)) {
            throw new IllegalArgumentException(
                    "api=" + typed + " cannot be chosen by topic; choose it by client, or take one of "
                            + clientApis()
                                    .filter(FaultRule::canSelectTopics)
                                    .map(one -> one.name)
                                    .toList());
        }
        return api;
    }

    private static boolean canSelectTopics(ApiKeys api) {
        return api == ApiKeys.FETCH || TopicFields.isDivisible(api);
    }

    /** Those of its topics that a request names. */
    List<String> topicsIn(AbstractRequest body) {
        return Objects.requireNonNull(TopicFields.of(body)).request().names(body.data()).stream()
                .filter(topics::has)
                .toList();
    }

    boolean hasTopics() {
        return !topics.isEmpty();
    }

    /** Differs from that of an earlier fault with this name. */
    String id() {
        return name + "@" + untilMs;
    }

    boolean lasts(long nowMs) {
        return !isRemoved && nowMs < untilMs;
    }

    /** Whether all selectors but the topics fit. */
    boolean selects(RequestContext sender, int nodeId) {
        return apis.contains(sender.header.apiKey())
                && (nodes.isEmpty() || nodes.contains((long) nodeId))
                && clients.selects(sender);
    }

    /** Completes after the effect's time, or when the fault ends. */
    CompletionStage<Boolean> delay(long nowMs) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        Runnable cut = () -> end.complete(true);
        delays.add(cut);
        long timeMs = isRemoved ? 0 : Math.min(effect.time().toMillis(), untilMs - nowMs);
        return end.completeOnTimeout(true, timeMs, TimeUnit.MILLISECONDS).thenApply(ended -> delays.remove(cut));
    }

    void remove() {
        isRemoved = true;
        delays.forEach(Runnable::run);
    }
}
