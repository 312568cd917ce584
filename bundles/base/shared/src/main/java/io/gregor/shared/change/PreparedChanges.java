package io.gregor.shared.change;

import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.login.KnownClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Treats the changes of several parts as one: prepare all, then commit all or undo all. Reconfiguration thread. */
public final class PreparedChanges {
    private PreparedChanges() {}

    /** Prepares a change for each part, in order. If a part refuses, undoes the earlier changes and rethrows. */
    public static <P, C extends PreparedChange> List<C> prepareAll(List<P> parts, Function<P, C> prepare) {
        List<C> prepared = new ArrayList<>();
        try {
            parts.forEach(part -> prepared.add(prepare.apply(part)));
        } catch (RuntimeException refused) {
            undoAll(prepared);
            throw refused;
        }
        return prepared;
    }

    /** Undoes the changes, the last one first. */
    public static void undoAll(List<? extends PreparedChange> changes) {
        for (int last = changes.size() - 1; last >= 0; last--) {
            changes.get(last).undo();
        }
    }

    /** Returns the warnings of all changes. */
    public static List<String> warningsOf(List<? extends PreparedChange> changes) {
        return changes.stream().flatMap(change -> change.warnings().stream()).toList();
    }

    /** Returns the clients that any of the changes locks out. */
    public static List<KnownClient> lockedOutBy(List<? extends PreparedChange> changes) {
        return changes.stream().flatMap(change -> change.lockedOut().stream()).toList();
    }

    /** Completes when all reports have completed, with the non-empty ones in one line. */
    public static CompletableFuture<String> joinReports(List<CompletableFuture<String>> reports, String separator) {
        return CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> reports.stream()
                        .map(CompletableFuture::join)
                        .filter(report -> !report.isEmpty())
                        .collect(Collectors.joining(separator)));
    }

    /** Returns a change that commits these in order. If one fails, it undoes the later ones and rethrows. */
    public static PreparedChange inOrder(List<? extends PreparedChange> changes) {
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                List<CompletableFuture<String>> reports = new ArrayList<>();
                try {
                    changes.forEach(change -> reports.add(change.commit()));
                } catch (RuntimeException failed) {
                    undoAll(changes.subList(reports.size() + 1, changes.size()));
                    throw failed;
                }
                return joinReports(reports, " ");
            }

            @Override
            public void undo() {
                undoAll(changes);
            }

            @Override
            public List<String> warnings() {
                return warningsOf(changes);
            }

            @Override
            public List<KnownClient> lockedOut() {
                return lockedOutBy(changes);
            }
        };
    }
}
