package io.gregor.itest.faults.work;

import io.gregor.testkit.history.CommittedOffset;
import io.gregor.testkit.history.History;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Owned by its own thread. Reads in a group and commits. After a minute or two it leaves and joins again. */
final class GroupReads extends Worker {
    /** Shared: any thread. What the members of a group have in common. */
    record Group(String id, IsolationLevel isolation, List<CommittedOffset> offsets) {
        Group(String id, IsolationLevel isolation, History history) {
            this(
                    id,
                    isolation,
                    Topics.RECORDS.stream()
                            .map(one -> new CommittedOffset(id, one, history))
                            .toList());
        }

        CommittedOffset offset(TopicPartition partition) {
            return offsets.get(partition.partition());
        }
    }

    private final Client.Library library;
    private final Group group;

    /** The partitions whose committed offset was read in this assignment. */
    private final Set<TopicPartition> checked = new HashSet<>();

    GroupReads(Client.Library library, Work work, Group group, int number) {
        super(library.name(group.id() + "-" + number), work);
        this.library = library;
        this.group = group;
    }

    @Override
    void session() {
        long leaveMs = Work.nowMs() + 60_000 + random.nextInt(60_000);
        try (Client client = library.open(name, work)) {
            Member member = new Member(this, client, group.id(), group.isolation());
            while (Work.nowMs() < leaveMs && pause(250)) {
                if (member.poll().isReassigned()) {
                    checked.clear();
                }
                Map<TopicPartition, Long> offsets = random.nextInt(3) == 0 ? member.takePositions() : Map.of();
                try {
                    if (!offsets.isEmpty()) {
                        checkAndCommit(client, offsets);
                    }
                } catch (KafkaException error) {
                    // A rebalance fails commits, and leaving would start the next one.
                    failed(error);
                }
            }
        }
    }

    /** A deposed coordinator returns old offsets. So they count only if it then accepts a commit. */
    private void checkAndCommit(Client client, Map<TopicPartition, Long> offsets) {
        List<Runnable> checks = new ArrayList<>();
        for (TopicPartition partition : offsets.keySet()) {
            if (checked.add(partition)) {
                Consumer<Long> check = group.offset(partition).beginRead("OffsetFetch of " + name);
                long committed = client.committed(partition);
                checks.add(() -> check.accept(committed));
            }
        }
        if (commit(client, offsets) == CommittedOffset.Outcome.ACKNOWLEDGED) {
            checks.forEach(Runnable::run);
        }
        succeeded();
    }

    private CommittedOffset.Outcome commit(Client client, Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> group.offset(partition).beginCommit(offset));
        var outcome = CommittedOffset.Outcome.UNKNOWN;
        long beginMs = Work.nowMs();
        try {
            client.commit(offsets);
            outcome = Work.nowMs() - beginMs < Client.NO_RETRY_MS
                    ? CommittedOffset.Outcome.ACKNOWLEDGED
                    : CommittedOffset.Outcome.RETRIED;
            return outcome;
        } finally {
            for (TopicPartition partition : offsets.keySet()) {
                group.offset(partition).endCommit(offsets.get(partition), outcome);
            }
        }
    }
}
