package io.gregor.itest.faults.work;

import io.gregor.testkit.history.CommittedOffset;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetFetchResponse;
import org.apache.kafka.common.utils.Utils;

/**
 * Owned by its own thread. Reads a group's offset and commits the next one. It is the group's only client, and never
 * returns to a coordinator with an older leader epoch, so each read must show its last acknowledged commit.
 */
final class CommitProbe extends Probe {
    private static final String GROUP = "probe";
    private static final TopicPartition PARTITION = Topics.PROBE.get(0);

    private final CommittedOffset committed;
    private int coordinator = -1;
    private int leaderEpoch = -1;
    private long next;

    CommitProbe(Work work) {
        super("commit-probe", work);
        committed = new CommittedOffset(GROUP, PARTITION, work.history());
    }

    @Override
    void probe() {
        learnFrom(anyWire());
        int broker = coordinator;
        Wire wire = wire(broker);
        if (learnFrom(wire) < leaderEpoch || broker != coordinator) {
            throw new KafkaException("broker=" + broker + " does not know itself as the coordinator");
        }
        Consumer<Long> check = committed.beginRead(
                "OffsetFetch without requireStable at broker=%d leaderEpoch=%d".formatted(broker, leaderEpoch));
        var group = ((OffsetFetchResponse) wire.call(Requests.committed(GROUP, PARTITION))).group(GROUP);
        Errors.forCode(group.errorCode()).maybeThrow();
        var found = group.topics().get(0).partitions().get(0);
        Errors.forCode(found.errorCode()).maybeThrow();
        check.accept(found.committedOffset());
        commit(wire, next++);
    }

    private void commit(Wire wire, long offset) {
        var outcome = CommittedOffset.Outcome.UNKNOWN;
        committed.beginCommit(offset);
        try {
            Requests.succeeded(wire.call(Requests.commit(GROUP, PARTITION, offset)));
            // The commit may belong to a later epoch than the one known so far.
            learnFrom(wire);
            outcome = CommittedOffset.Outcome.ACKNOWLEDGED;
        } finally {
            committed.endCommit(offset, outcome);
        }
    }

    /** Returns the leader epoch that this broker knows. */
    private int learnFrom(Wire wire) {
        var state = describe(wire, Topic.GROUP_METADATA_TOPIC_NAME, Utils.abs(GROUP.hashCode()));
        if (state.leaderEpoch() >= leaderEpoch) {
            leaderEpoch = state.leaderEpoch();
            coordinator = state.leaderId();
        }
        return state.leaderEpoch();
    }
}
