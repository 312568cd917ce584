package io.gregor.shell.internal.cluster;

import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.cluster.ClusterView.Status;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.node.Role;
import io.gregor.shell.internal.DurationText;
import io.gregor.shell.internal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Formats the nodes of the cluster. Immutable. */
public final class NodeText {
    private static final String NONE = "-";

    private NodeText() {}

    /** Lists the nodes that match the filters. */
    public static String list(List<Answer<Status>> answers, OptionalInt activeController, List<String> filters) {
        Table table = new Table("NODE", "ROLES", "SOFTWARE", "VERSION", "STATE", "UP", "NOTE");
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
                    node.roles().stream().map(Role::property).sorted().collect(Collectors.joining(",")),
                    node.isGregor() ? "Gregor" : "other",
                    answer.value().map(Status::version).orElse(NONE),
                    state(answer, isActive),
                    answer.value()
                            .map(status -> DurationText.text(status.upMs()))
                            .orElse(NONE),
                    String.join("; ", notes));
        }
        return table.matching(filters).draw();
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
