package io.gregor.internal.events;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.events.LoginEvent;
import io.gregor.api.events.NodeEvent;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The events that one listener has not handled yet. It outlives the versions of the listener. Shared: any thread.
 *
 * <p>Each kind of event has its own limit, so that a flood of failed logins pushes out nothing else. An event beyond the
 * limit is dropped and counted. An event stays until the reader confirms it.
 */
public final class EventQueue {
    /** The most events of each kind. */
    public static final int LIMIT = 5_000;

    private static final int LOGINS = 0;
    private static final int FAILED_LOGINS = 1;
    private static final int COMMANDS = 2;

    private final Map<Long, String> openChanges = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final ArrayDeque<NodeEvent> events = new ArrayDeque<>();

    @GuardedBy("this")
    private final int[] queued = new int[3];

    @GuardedBy("this")
    private final long[] lost = new long[3];

    @GuardedBy("this")
    private @Nullable Thread reader;

    /** The oldest events, and the numbers of those that were dropped. Immutable. */
    public record Head(List<NodeEvent> events, long lostLogins, long lostFailedLogins, long lostCommands) {}

    synchronized void offer(NodeEvent event) {
        int kind = kind(event);
        if (queued[kind] == LIMIT) {
            lost[kind]++;
        } else {
            queued[kind]++;
            events.add(event);
        }
    }

    /** Makes the calling thread the reader if there is none, or in place of the one that it has given up. */
    public synchronized boolean beginReading(@Nullable Thread givenUp) {
        boolean isFree = reader == null || reader.equals(givenUp);
        if (isFree) {
            reader = Thread.currentThread();
        }
        return isFree;
    }

    /** The thread that reads; null if there is none. */
    public synchronized @Nullable Thread reader() {
        return reader;
    }

    /** Ends the reading of the calling thread, unless another has taken over. */
    public synchronized void endReading() {
        if (Thread.currentThread().equals(reader)) {
            reader = null;
        }
    }

    /** Returns up to this many events without removing them. */
    public synchronized Head head(int most) {
        return new Head(events.stream().limit(most).toList(), lost[LOGINS], lost[FAILED_LOGINS], lost[COMMANDS]);
    }

    /** Removes what the listener has handled. Returns false, and removes nothing, if another thread reads by now. */
    public synchronized boolean confirm(Head handled) {
        if (!Thread.currentThread().equals(reader)) {
            return false;
        }
        for (int count = handled.events().size(); count > 0; count--) {
            queued[kind(events.remove())]--;
        }
        lost[LOGINS] -= handled.lostLogins();
        lost[FAILED_LOGINS] -= handled.lostFailedLogins();
        lost[COMMANDS] -= handled.lostCommands();
        return true;
    }

    /** The number of events that wait, or were dropped and not reported yet. */
    public synchronized long unhandled() {
        return events.size() + lost[LOGINS] + lost[FAILED_LOGINS] + lost[COMMANDS];
    }

    /** The results of the journal's entries that were delivered while their outcome could still change, by number. */
    public Map<Long, String> openChanges() {
        return openChanges;
    }

    private static int kind(NodeEvent event) {
        if (event instanceof LoginEvent login) {
            return login.isSuccess() ? LOGINS : FAILED_LOGINS;
        }
        return COMMANDS;
    }
}
