package io.gregor.internal.change;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Records changes of plugins and certificates beside the changes of settings; {@link LiveConfig#journal} returns both.
 * A service of {@code node}. Shared: any thread; no method blocks.
 */
public interface Journal {
    /** What has become of a change. The names are stored in the journal and sent to other nodes. */
    enum State {
        APPLIED,
        /** Applied until a later entry ends the trial, or the node stops. */
        ON_TRIAL,
        /** A change of the cluster, whose end is a later entry. */
        IN_PROGRESS,
        /** Nothing was stored or changed. */
        REFUSED,
        /** Any other outcome, such as a time-out or the end of a rollout. */
        OTHER
    }

    /**
     * Records a change that succeeded or failed.
     *
     * @param who the principal, the user of the shell, or empty for the node itself
     * @param source {@code deploy}, {@code shell} or {@code node}
     * @param before the previous state by subject, for example {@code plugin io.example.masking} to {@code 1.0.0}; a
     *     new subject is absent
     * @param after the new state; a removed subject is absent
     * @param result for people. Earlier releases read the state from its first word, {@code applied} or {@code refused}
     */
    void add(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            State state,
            String result);

    /** Records a change with the {@link EntryContext#notes} that its undo needs. */
    default void add(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            State state,
            String result,
            Map<String, String> notes) {
        add(who, source, before, after, state, result);
    }

    /** Adds to the {@link EntryContext#notes} of a recorded change. */
    default void annotate(long number, Map<String, String> notes) {}

    /**
     * Records an applied change of the cluster that its author can take back, and yields its number, if it has one.
     *
     * @param undoes the number of the change that this one takes back, or -1
     * @param uncovered what clients may see now that a filter has kept from them; it goes into the result and the log
     * @param notes the entry's {@link EntryContext#notes}
     */
    default CompletableFuture<Long> addUndoable(
            String who,
            String source,
            Map<String, String> before,
            Map<String, String> after,
            long undoes,
            List<String> uncovered,
            Map<String, String> notes) {
        add(who, source, before, after, State.APPLIED, "applied", notes);
        return CompletableFuture.completedFuture(-1L);
    }

    /**
     * What a Kafka client has changed of one topic, some ACLs, one entity's quotas or one SCRAM user. Immutable.
     *
     * @param uncovered as for {@link #addUndoable}
     * @param notes the entry's {@link EntryContext#notes}
     */
    record ClientChange(
            Map<String, String> before, Map<String, String> after, List<String> uncovered, Map<String, String> notes) {}

    /** Records the changes of one request. While too many wait for the disk, it only counts them, and says so in an entry. */
    default void addOfClient(String who, String source, List<ClientChange> changes) {
        changes.forEach(one -> add(who, source, one.before(), one.after(), State.APPLIED, "applied", one.notes()));
    }

    /** Whether the last applied change of this subject left it with this value. */
    boolean isLast(String subject, String value);
}
