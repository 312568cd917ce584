package io.gregor.shell.internal.replica;

import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.PartitionStatus.State;
import io.gregor.internal.replication.ReplicaStatus;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Row;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** The output of {@code replica:list} and {@code replica:show}. Immutable. */
public final class PartitionText {
    private PartitionText() {}

    /** One row for each replica that is out of sync, or one for the partition if there is none. */
    public static Table list(
            ReplicationView.Report<PartitionStatus> report, List<String> filters, boolean onlyProblems) {
        Table table = new Table(
                        "TOPIC",
                        "PART=partition",
                        "STATE",
                        "LEADER",
                        "REPLICAS",
                        "ISR",
                        "MIN-ISR",
                        "OUT",
                        "LAG",
                        "SINCE=outOfSyncMs",
                        "CAUSE")
                .alignRight("LEADER", "OUT", "LAG", "SINCE");
        Predicate<Row> filter = table.filter(filters);
        List<ReplicaStatus> shown = new ArrayList<>();
        for (PartitionStatus partition : report.rows()) {
            if (onlyProblems && (partition.state() == State.OK || partition.state() == State.REASSIGNING)) {
                continue;
            }
            List<ReplicaStatus> out = partition.replicas().stream()
                    .filter(one -> one.outOfSync().isPresent())
                    .toList();
            for (ReplicaStatus replica : out.isEmpty() ? partition.replicas().subList(0, 1) : out) {
                if (filter.test(Cells.explained(table.add(row(partition, replica)), replica))) {
                    shown.add(replica);
                }
            }
        }
        return table.matching(filters)
                .withFooter("\n\n" + summary(report.rows()) + Advice.text(shown, report.unanswered()))
                .withNotes(Advice.missing(report.unanswered()));
    }

    private static Object[] row(PartitionStatus partition, ReplicaStatus replica) {
        PartitionRegistration registration = partition.registration();
        boolean isOut = replica.outOfSync().isPresent();
        return new Object[] {
            partition.partition().topic(),
            partition.partition().partition(),
            Cells.name(partition.state()),
            registration.hasLeader() ? registration.leader : Cell.NONE,
            Cell.list(Replicas.toList(registration.replicas)),
            Cell.list(Arrays.stream(registration.isr).sorted().boxed().toList()),
            partition.minIsr(),
            isOut ? replica.brokerId() : Cell.NONE,
            isOut ? Cells.number(replica.lag()) : Cell.NONE,
            Cells.since(replica),
            Cells.cause(replica)
        };
    }

    private static String summary(List<PartitionStatus> partitions) {
        Map<State, Integer> counts = new EnumMap<>(State.class);
        partitions.forEach(one -> counts.merge(one.state(), 1, Integer::sum));
        StringJoiner states = new StringJoiner(", ", ": ", "").setEmptyValue("");
        counts.forEach((state, count) -> states.add(count + " " + Cells.name(state)));
        StringBuilder out = new StringBuilder(Cells.count(partitions.size(), "partition") + " in the cluster" + states);
        counts.keySet().forEach(state -> out.append(consequence(state)));
        return out.toString();
    }

    private static String consequence(State state) {
        return switch (state) {
            case OFFLINE -> "\noffline: no leader, so clients can neither write nor read";
            case UNDER_MIN_ISR -> "\nunder-min-isr: writes with acks=all are refused, and consumers see no new records";
            case UNDER_REPLICATED, REASSIGNING, OK -> "";
        };
    }

    /** One row for each replica. */
    public static Details show(PartitionStatus partition, Map<Integer, String> unanswered) {
        PartitionRegistration registration = partition.registration();
        Table table = new Table(
                        "BROKER",
                        "RACK",
                        "ROLE",
                        "END-OFFSET",
                        "LAG",
                        "SIZE=sizeBytes",
                        "SINCE=outOfSyncMs",
                        "CAUSE",
                        "DIRECTORY")
                .alignRight("END-OFFSET", "LAG", "SIZE", "SINCE");
        for (ReplicaStatus replica : partition.replicas()) {
            Row row = table.add(
                    replica.brokerId(),
                    replica.rack().orElse(null),
                    role(registration, replica.brokerId()),
                    Cells.number(replica.endOffset()),
                    Cells.number(replica.lag()),
                    replica.bytes().isPresent() ? Cells.size(replica.bytes().getAsLong()) : Cell.UNKNOWN,
                    Cells.since(replica),
                    Cells.cause(replica),
                    replica.directory().map(Cell::of).orElse(Cell.UNKNOWN));
            Cells.explained(row, replica);
        }
        String text = partition.partition() + ": " + Cells.name(partition.state()) + ", min ISR " + partition.minIsr()
                + ", preferred leader " + registration.preferredReplica() + ", leader epoch " + registration.leaderEpoch
                + consequence(partition.state()) + "\n\n" + table.text()
                + Advice.text(partition.replicas(), unanswered);
        return new Details()
                .print(text)
                .with("topic", partition.partition().topic())
                .with("partition", partition.partition().partition())
                .with("state", Cells.name(partition.state()))
                .with("minIsr", partition.minIsr())
                .with("preferredLeader", registration.preferredReplica())
                .with("leaderEpoch", registration.leaderEpoch)
                .with("replicas", table)
                .withNotes(Advice.missing(unanswered));
    }

    private static String role(PartitionRegistration registration, int id) {
        StringJoiner role = new StringJoiner(",");
        if (id == registration.leader) {
            role.add("leader");
        } else if (Replicas.contains(registration.isr, id)) {
            role.add("in-sync");
        } else {
            role.add(Replicas.contains(registration.elr, id) ? "eligible" : "out");
        }
        if (Replicas.contains(registration.addingReplicas, id)) {
            role.add("adding");
        } else if (Replicas.contains(registration.removingReplicas, id)) {
            role.add("removing");
        }
        return role.toString();
    }
}
