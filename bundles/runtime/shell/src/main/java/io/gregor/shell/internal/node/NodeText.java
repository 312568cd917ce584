package io.gregor.shell.internal.node;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.cluster.ClusterView.Status;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.node.Role;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Formats the nodes of the cluster. Immutable. */
public final class NodeText {
    private NodeText() {}

    /** Lists the nodes that match the filters. */
    public static Table list(List<Answer<Status>> answers, OptionalInt activeController, List<String> filters) {
        Table table = new Table("NODE", "ROLES", "SOFTWARE", "VERSION", "STATE", "UP=upMs", "NOTE");
        for (Answer<Status> answer : answers) {
            ClusterNode node = answer.node();
            boolean isActive = activeController.equals(OptionalInt.of(node.id()));
            List<String> notes = new ArrayList<>();
            if (node.isLocal()) {
                notes.add("this node");
            }
            if (isActive) {
                notes.add("active controller");
            }
            answer.failure().map(PeerException::reason).ifPresent(notes::add);
            table.add(
                            node.id(),
                            Cell.list(node.roles().stream()
                                    .map(Role::property)
                                    .sorted()
                                    .toList()),
                            node.isGregor() ? "Gregor" : "other",
                            answer.value().map(Status::version).orElse(null),
                            state(answer, isActive),
                            answer.value()
                                    .map(status -> Cell.duration(status.upMs()))
                                    .orElse(null),
                            Cell.orBlank(String.join("; ", notes)))
                    .with("local", node.isLocal())
                    .with("activeController", isActive);
        }
        return table.matching(filters);
    }

    private static String state(Answer<Status> answer, boolean isActive) {
        if (answer.node().isFenced()) {
            return "fenced";
        }
        boolean isKnownToRun = isActive || answer.node().roles().contains(Role.BROKER);
        return answer.failure()
                .map(failure -> switch (failure.kind()) {
                    case UNREACHABLE -> "unreachable";
                    case UNSUPPORTED, REFUSED, FAILED -> isKnownToRun ? "running" : "unknown";
                })
                .orElse("running");
    }
}
