package io.gregor.shell.internal.cluster;

import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.shell.internal.JournalText;
import io.gregor.shell.internal.Table;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the journals of all nodes. Change 7 of node 2 is called {@code 7@2} on other nodes, so that nobody undoes
 * the local change with that number by mistake. Immutable.
 */
public record ClusterJournalText(List<Answer<List<JournalEntry>>> journals) {
    /** Lists the changes that match the filters, and then the nodes whose changes are missing. */
    public String list(List<String> filters) {
        Table table = new Table("CHANGE", "NODE", "ALSO-ON", "WHEN", "WHO", "SOURCE", "SCOPE", "KEYS", "RESULT");
        for (ClusterChange change : ClusterChange.of(journals)) {
            ClusterNode node = change.origin().node();
            JournalEntry entry = change.origin().entry();
            String others = change.others().stream().map(String::valueOf).collect(Collectors.joining(","));
            table.add(JournalText.row(
                    entry,
                    entry.number() + (node.isLocal() ? "" : "@" + node.id()),
                    node.id(),
                    others.isEmpty() ? "-" : others));
        }
        String notes = journals.stream()
                .flatMap(journal -> journal.failure().stream())
                .map(failure -> "\nnot listed: " + failure.getMessage())
                .collect(Collectors.joining());
        return JournalText.draw(table, filters) + (notes.isEmpty() ? "" : "\n" + notes);
    }

    /** Shows one change of one node. */
    public String details(long number, int nodeId) {
        Answer<List<JournalEntry>> journal = journals.stream()
                .filter(one -> one.node().id() == nodeId)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node=" + nodeId + ", node:list shows them"));
        journal.failure().ifPresent(failure -> {
            throw new IllegalArgumentException(failure.getMessage());
        });
        return "node    " + nodeId + "\n" + new JournalText(journal.value().orElseThrow()).details(number);
    }
}
