package io.gregor.junit;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a fault for {@link GregorCluster#inject}, which checks it. Immutable.
 *
 * <pre>{@code
 * KAFKA.inject(Fault.lostResponse().topic("orders").once());
 * }</pre>
 *
 * <p>A fault hits each request that fits all its selectors, until the test ends. A move or a rebalance without any selector
 * happens at once. With one, it happens just before the broker handles such a request. Replication and the cluster's own
 * {@code write}, {@code values} and assertions are never hit.
 */
public final class Fault {
    private final boolean isEvent;
    private final List<String> words;
    private final int times;

    private Fault(boolean isEvent, List<String> words, int times) {
        this.isEvent = isEvent;
        this.words = words;
        this.times = times;
    }

    private static Fault of(String effect) {
        return new Fault(false, List.of(effect), 0);
    }

    private static Fault event(String effect) {
        return new Fault(true, List.of(effect), 0);
    }

    /** The request fails with one of Kafka's errors, such as {@code NOT_ENOUGH_REPLICAS}, and has no effect. */
    public static Fault error(String name) {
        return of("error=" + name);
    }

    /** The request waits, from 1 ms to 5 minutes. It then takes effect, even if its client has given up. */
    public static Fault delay(Duration time) {
        return of("delay=" + time.toMillis() + "ms");
    }

    /** As under a quota, the response names this time, from 1 ms to 30 s, and the connection's next request waits. */
    public static Fault throttle(Duration time) {
        return of("throttle=" + time.toMillis() + "ms");
    }

    /** The connection closes, and the request has no effect. */
    public static Fault disconnect() {
        return of("disconnect");
    }

    /** The request succeeds, but the connection closes before its response. It hits Produce unless {@link #api} names others. */
    public static Fault lostResponse() {
        return of("lose-response");
    }

    /** Another in-sync replica becomes the partition's leader. */
    public static Fault movedLeader(String topic, int partition) {
        return event("move-leader=" + topic + "-" + partition);
    }

    /** Another broker becomes the group's coordinator. */
    public static Fault movedCoordinator(String group) {
        return event("move-coordinator=" + group);
    }

    /** Another broker becomes the coordinator of the transactional id. */
    public static Fault movedTransactionCoordinator(String transactionalId) {
        return event("move-transaction-coordinator=" + transactionalId);
    }

    /** The members of a consumer group lose their partitions as after a session timeout, cannot commit, and join again. */
    public static Fault rebalance(String group) {
        return event("rebalance=" + group);
    }

    /** Only these APIs, such as {@code Produce}, {@code Fetch} or {@code OffsetCommit}. The default is all but ApiVersions. */
    public Fault api(String... names) {
        return with("--api", names);
    }

    /**
     * Only requests with these topics, by default Produce and Fetch. An error leaves the request's other topics alone. A Fetch
     * counts if it returns records of the topic.
     *
     * @param names each may end in {@code *}
     */
    public Fault topic(String... names) {
        return with("--topic", names);
    }

    /** Only clients with one of these values of {@code client.id}. Each may end in {@code *}. */
    public Fault client(String... ids) {
        return with("--client", ids);
    }

    /** Only clients that have logged in as this user. */
    public Fault user(String name) {
        return with("--principal", "User:" + name);
    }

    /** Only requests to this broker. */
    public Fault broker(Broker broker) {
        return with("--node", Integer.toString(broker.id()));
    }

    /** Hits one request in the whole cluster. */
    public Fault once() {
        return times(1);
    }

    /** Hits so many requests in the whole cluster, from 1 to 1,000. */
    public Fault times(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("times=" + count + " must be >= 1");
        }
        return new Fault(isEvent, words, count);
    }

    private Fault with(String option, String... values) {
        return new Fault(
                isEvent,
                Stream.concat(words.stream(), Stream.of(values).flatMap(value -> Stream.of(option, value)))
                        .toList(),
                times);
    }

    boolean happensAtOnce() {
        return isEvent && words.size() == 1 && times <= 1;
    }

    /** 0 means without a limit. */
    int limit() {
        return times;
    }

    List<String> words() {
        return times == 0 || happensAtOnce() ? words : with("--times", Integer.toString(times)).words;
    }

    /** The fault as the shell takes it. */
    @Override
    public String toString() {
        return String.join(" ", words());
    }
}
