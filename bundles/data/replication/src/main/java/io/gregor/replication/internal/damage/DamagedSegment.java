package io.gregor.replication.internal.damage;

import io.gregor.internal.replication.ReplicaProblem;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** A segment with known damage, and the state of its repair. Owned by the healer thread; any thread may call {@link #problems}. */
final class DamagedSegment {
    private static final long FIRST_RETRY_MS = 1_000;
    private static final long MAX_RETRY_MS = 30_000;

    /** A repair that hangs on its disk holds back those of the other replicas no longer than this. */
    private static final long MAX_TURN_MS = 300_000;

    private static final String REMEDY = "it heals itself once another replica has these offsets whole;"
            + " docs/operate/recover.md has the other ways out, and what each of them loses";

    private final PinnedSegment pinned;
    private final List<Damage> damages;
    private long dueMs;
    private long retryMs = FIRST_RETRY_MS;
    private volatile String obstacle = "";
    private volatile long turnEndsMs = Long.MIN_VALUE;

    DamagedSegment(PinnedSegment pinned, List<Damage> damages, long nowMs) {
        this.pinned = pinned;
        this.damages = damages;
        this.dueMs = nowMs;
    }

    PinnedSegment pinned() {
        return pinned;
    }

    List<Damage> damages() {
        return damages;
    }

    long dueMs() {
        return dueMs;
    }

    boolean knows(Damage other) {
        return damages.stream().anyMatch(other::overlaps);
    }

    /** From now on the other replicas are told that this one is healing. */
    void beginTurn(long nowMs) {
        turnEndsMs = nowMs + MAX_TURN_MS;
    }

    /**
     * Schedules the next attempt, at a random time so that two replicas that gave way to each other part.
     *
     * @return whether the obstacle is a new one
     */
    boolean postpone(String why, long nowMs) {
        boolean isNew = !why.equals(obstacle);
        obstacle = why;
        turnEndsMs = Long.MIN_VALUE;
        dueMs = nowMs + ThreadLocalRandom.current().nextLong(retryMs / 2, retryMs + 1);
        retryMs = Math.min(2 * retryMs, MAX_RETRY_MS);
        return isNew;
    }

    boolean hasTurn(long nowMs) {
        return nowMs < turnEndsMs;
    }

    Stream<ReplicaProblem> problems(long nowMs) {
        boolean isHealing = hasTurn(nowMs);
        String why = obstacle;
        return damages.stream()
                .map(damage -> new ReplicaProblem(
                        isHealing ? ReplicaProblem.Kind.HEALING : ReplicaProblem.Kind.DAMAGED,
                        OptionalLong.of(damage.offset()),
                        "its log is damaged at offset " + damage.offset() + ", file=" + pinned.file() + " position="
                                + damage.position() + ": " + damage.reason()
                                + (isHealing || why.isEmpty() ? "" : "; not healed: " + why),
                        isHealing ? "wait" : REMEDY));
    }
}
