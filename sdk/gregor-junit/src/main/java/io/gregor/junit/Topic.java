package io.gregor.junit;

import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A topic of a {@link GregorCluster}, which need not exist yet. Its assertions look once, and throw an AssertionError that
 * says what they saw; wait with Awaitility's {@code untilAsserted}. Shared: any thread.
 */
public final class Topic {
    private static final int SHOWN_CHARS = 1_000;

    private final Lease lease;
    private final String name;

    /** Writes and reads the records. All else is done as the library's own user. */
    private final Client user;

    Topic(Lease lease, String name, Client user) {
        this.lease = lease;
        this.name = name;
        this.user = user;
    }

    /**
     * Returns this topic as the principal {@code User:name} writes and reads it, under that principal's ACLs and filters. Otherwise
     * the principal is the super user {@code User:gregor-junit}, or {@code User:ANONYMOUS} in a cluster without users and ACLs.
     *
     * @throws IllegalArgumentException if it is none of the builder's users
     */
    public Topic as(String userName) {
        return new Topic(lease, name, lease.client.as(userName, lease.nodes.security.password(userName)));
    }

    /**
     * Creates it as {@link GregorClusterBuilder#topic} does, and waits until all running brokers know it.
     *
     * @throws IllegalArgumentException if it exists, or the cluster refuses it
     */
    public Topic create(int partitions, String... settings) {
        lease.create(List.of(GregorClusterBuilder.newTopic(name, partitions, settings)));
        return this;
    }

    /** Like {@link GregorCluster#write(String, String, String)}, for bytes and with headers in UTF-8. */
    public void write(byte @Nullable [] key, byte @Nullable [] value, Map<String, String> headers) {
        Client.Content content = new Client.Content(
                key == null ? null : ByteBuffer.wrap(key), value == null ? null : ByteBuffer.wrap(value), headers);
        long producerId = lease.get("a producer id", user::newProducerId);
        lease.await("a write to topic=" + name, () -> {
            try {
                user.write(producerId, name, content);
            } catch (NotYetException | IllegalArgumentException refused) {
                throw FilterFaults.explained(refused, lease.nodes);
            }
        });
    }

    /**
     * All its records as {@code read_committed} gives them, partition by partition. Waits while one has no leader.
     *
     * @return empty if the topic does not exist
     */
    public List<StoredRecord> records() {
        return lease.get("the records of topic=" + name, () -> read(lease.client.partitions(name)));
    }

    private List<StoredRecord> read(List<Client.Partition> partitions) {
        return partitions.stream()
                .flatMap(one ->
                        user.read(name, one.index(), 0).stream().map(stored -> new StoredRecord(one.index(), stored)))
                .toList();
    }

    /** Asserts that it has exactly so many {@linkplain #records records}. */
    public void assertRecords(int count) {
        lease.check("topic=" + name + " to have records=" + count, () -> checkValues(seen -> seen.size() == count));
    }

    /** Asserts that its {@linkplain #records records} have exactly these values, in this order. */
    public void assertValues(String... values) {
        List<String> expected = Arrays.asList(values);
        lease.check("topic=" + name + " to have values=" + shown(expected), () -> checkValues(expected::equals));
    }

    private void checkValues(Predicate<List<String>> isExpected) {
        List<String> seen = read(partitions()).stream().map(StoredRecord::value).toList();
        NotYetException.unless(isExpected.test(seen), "records=" + seen.size() + " values=" + shown(seen));
    }

    private static String shown(List<String> values) {
        String text = values.toString();
        return (text.length() > SHOWN_CHARS ? text.substring(0, SHOWN_CHARS) + "...]" : text)
                .replaceAll("\\p{Cc}", "?");
    }

    /** Asserts that all replicas of all its partitions run and are in sync. */
    public void assertInSync() {
        lease.check("topic=" + name + " to be in sync", () -> {
            List<Integer> running =
                    lease.nodes.running().stream().map(node -> node.id).toList();
            for (Client.Partition one : partitions()) {
                NotYetException.unless(
                        one.isr().containsAll(one.replicas()) && running.containsAll(one.replicas()),
                        "partition=" + one.index() + " replicas=" + one.replicas() + " isr=" + one.isr() + " running="
                                + running);
            }
        });
    }

    List<Client.Partition> partitions() {
        List<Client.Partition> partitions = lease.client.partitions(name);
        if (partitions.isEmpty()) {
            throw new NotYetException("no topic=" + name + " among topics="
                    + new TreeSet<>(lease.client.topics().values()));
        }
        return partitions;
    }
}
