package io.gregor.replication.internal.status;

import io.gregor.internal.replication.LostRecords;
import io.gregor.internal.replication.ReplicaProblem;
import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicIdPartition;

/** Reports this broker's replicas that have lost records. Immutable; any thread. */
public record LossProblems(IncompleteReplicas incomplete, LostRecords lost) implements ReplicaProblems.Source {
    private static final String COPIES = "wait while it copies the records from the leader";
    private static final String WAITS = "put the disk or the files back, or start another replica if there is one;"
            + " otherwise run replica:accept --all on that broker, which says what would be lost";

    @Override
    public void report(BiConsumer<TopicIdPartition, ReplicaProblem> out) {
        Set<Replica> waiting = Set.copyOf(lost.waiting());
        for (Replica replica : incomplete.all()) {
            out.accept(
                    replica.id(),
                    new ReplicaProblem(
                            ReplicaProblem.Kind.INCOMPLETE,
                            OptionalLong.empty(),
                            "it has lost records and does not lead: " + replica.evidence(),
                            waiting.contains(replica) ? WAITS : COPIES));
        }
    }
}
