package io.gregor.shell.internal.undo;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal.State;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.ClusterView.Answer;
import io.gregor.internal.cluster.PeerException;
import io.gregor.internal.node.Role;
import io.gregor.shell.internal.journal.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The journals of three brokers, as node 1 sees them. The clock of each further node is another hour behind. */
final class WrittenJournals {
    final Set<Integer> silent = new HashSet<>();
    private final Map<Integer, List<JournalEntry>> entries =
            Map.of(1, new ArrayList<>(), 2, new ArrayList<>(), 3, new ArrayList<>());
    private long offset;

    void setting(int node, String source, Scope scope, String... keys) {
        add(
                node,
                source,
                scope,
                Map.of(),
                Stream.of(keys).collect(Collectors.toMap(key -> key, key -> "1")),
                "applied",
                true,
                State.APPLIED);
    }

    void subject(int node, String source, String subject, String before, String after, State state, String result) {
        add(
                node,
                source,
                Scope.NODE,
                before == null ? Map.of() : Map.of(subject, before),
                after == null ? Map.of() : Map.of(subject, after),
                result,
                false,
                state);
    }

    void ofClient(String subject, String before, String after) {
        subject(1, "admin", subject, before, after, State.APPLIED, "applied");
        notes(1, Map.of(EntryContext.BY_CLIENT, "true"));
    }

    void acl(int node) {
        subject(
                node,
                "shell",
                "acl/TOPIC/LITERAL/orders/User:ann/*/READ/ALLOW",
                null,
                "present",
                State.APPLIED,
                "applied");
    }

    /** Begins a rollout on the first nodes, and ends it on each whose previous digest is not null. */
    void rollout(String id, String undone, String... replaced) {
        for (int node = 1; node <= replaced.length; node++) {
            subject(node, "rollout", id + " mask 2.0", null, "in progress", State.IN_PROGRESS, "waiting");
            trial(node);
        }
        for (int node = 1; node <= replaced.length && replaced[node - 1] != null; node++) {
            subject(node, "rollout", id + " mask 2.0", null, "ended", State.OTHER, "rolled out");
            notes(
                    node,
                    Map.of(
                            EntryContext.PLUGIN,
                            "mask",
                            EntryContext.REPLACED,
                            replaced[node - 1],
                            EntryContext.BROUGHT,
                            "new",
                            EntryContext.UNDONE_ROLLOUT,
                            undone));
        }
    }

    void trial(int node) {
        subject(node, "shell", "plugin mask", null, "2.0 on trial (100%)", State.ON_TRIAL, "applied");
        subject(node, "shell", "plugin mask", "2.0 on trial (100%)", "2.0", State.APPLIED, "applied, kept");
    }

    void undo(int node, int number) {
        List<JournalEntry> own = entries.get(node);
        JournalEntry entry = own.get(own.size() - number);
        add(
                node,
                "shell",
                entry.scope(),
                entry.after(),
                entry.before(),
                "applied",
                entry.isOfSettings(),
                State.APPLIED);
        own.set(0, own.get(0).with(own.get(0).context().withUndo(number, -1)));
        own.set(
                own.size() - number,
                entry.with(entry.context().withUndo(entry.context().undoes(), own.size())));
    }

    /** Gives a node's last entry these notes. */
    void notes(int node, Map<String, String> notes) {
        JournalEntry last = entries.get(node).get(0);
        entries.get(node).set(0, last.with(last.context().with(notes)));
    }

    private void add(
            int node,
            String source,
            Scope scope,
            Map<String, String> before,
            Map<String, String> after,
            String result,
            boolean isOfSettings,
            State state) {
        List<JournalEntry> own = entries.get(node);
        offset++;
        own.add(
                0,
                new JournalEntry(
                        own.size() + 1L,
                        Duration.ofHours(9L - node).toMillis() + offset,
                        source.equals("deploy") ? "" : "jane",
                        source,
                        scope,
                        before,
                        after,
                        result,
                        isOfSettings,
                        state,
                        EntryContext.NONE.at(offset)));
    }

    History history() {
        return History.of(Stream.of(1, 2, 3)
                .map(id -> new Answer<>(
                        new ClusterNode(id, Set.of(Role.BROKER), id == 1, true, false),
                        Optional.of(entries.get(id)).filter(all -> !silent.contains(id)),
                        Optional.of(new PeerException(PeerException.Kind.UNREACHABLE, id, "no response"))
                                .filter(fault -> silent.contains(id))))
                .toList());
    }
}
