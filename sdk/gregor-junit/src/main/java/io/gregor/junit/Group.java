package io.gregor.junit;

import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import java.util.Map;
import java.util.Objects;

/**
 * A group of a {@link GregorCluster}, which need not exist yet. Its assertions look once, and throw an AssertionError that
 * says what they saw; wait with Awaitility's {@code untilAsserted}. A share group commits no offsets, so only {@link
 * #assertStable} applies to it. Shared: any thread.
 */
public final class Group {
    private final Lease lease;
    private final String name;

    Group(Lease lease, String name) {
        this.lease = lease;
        this.name = name;
    }

    /** Asserts that it has exactly so many members, 1 or more, and is not rebalancing. */
    public void assertStable(int members) {
        lease.check("group=" + name + " to be stable with members=" + members, () -> {
            Client.Membership seen = lease.client.membership(name);
            NotYetException.unless(
                    seen.state().equals("Stable") && seen.members().size() == members,
                    "state=" + seen.state() + " members=" + seen.members());
        });
    }

    /** Asserts that no record of the topic lies at or beyond its committed offsets. Aborted records do not count. */
    public void assertCaughtUp(String topic) {
        lease.check("group=" + name + " to have caught up with topic=" + topic, () -> {
            Map<Integer, Long> offsets = lease.client.committed(name, topic);
            for (Client.Partition one : new Topic(lease, topic, lease.client).partitions()) {
                int lag = lease.client
                        .read(topic, one.index(), offsets.getOrDefault(one.index(), 0L))
                        .size();
                NotYetException.unless(lag == 0, describe(one.index(), offsets) + " lag=" + lag);
            }
        });
    }

    /** Asserts that it has committed exactly this offset, which is that of the next record to read. */
    public void assertCommitted(String topic, int partition, long offset) {
        lease.check("group=" + name + " to have committed offset=" + offset + " of topic=" + topic, () -> {
            Map<Integer, Long> offsets = lease.client.committed(name, topic);
            NotYetException.unless(Long.valueOf(offset).equals(offsets.get(partition)), describe(partition, offsets));
        });
    }

    private static String describe(int partition, Map<Integer, Long> offsets) {
        return "partition=" + partition + " committed=" + Objects.toString(offsets.get(partition), "none");
    }
}
