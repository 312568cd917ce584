package io.gregor.prometheus.internal;

import io.gregor.internal.status.Condition;
import io.gregor.shared.outcome.UnreadRecords.Offset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows since when each committed offset has stood still although records wait behind it, and how often its group has
 * come and gone meanwhile. Immutable.
 */
public final class StuckGroups {
    /** Before the first reading. */
    public static final StuckGroups NONE = new StuckGroups(Map.of());

    /** Twice the longest default interval between commits, which is Kafka Connect's. */
    static final long LIMIT_MS = 120_000;

    /** A group that stays away for longer has stopped. Kubernetes delays a restart by up to five minutes. */
    static final long ABSENCE_MS = 360_000;

    /** The first visit proves nothing, because the records may have arrived just after it. */
    private static final int FEWEST_VISITS = 3;

    /** A consumer that has read everything may stay one offset behind, at the marker of a transaction. */
    private static final long MARKER_LAG = 1;

    private final Map<Position, Wait> waits;
    private final Set<String> visitors;

    private record Position(String group, Offset at) {}

    /**
     * What a group has done while one of its offsets stood still.
     *
     * @param seenMs when it last had or got a member
     * @param presentSinceMs since when each reading has found members; null if the last one has not
     * @param hasJoined whether a member has joined for this topic since the group was last empty
     * @param visits how often the group has been empty again after such a join
     */
    private record Wait(long sinceMs, long seenMs, @Nullable Long presentSinceMs, boolean hasJoined, int visits) {
        Wait next(boolean isPresent, boolean isJoined, long nowMs) {
            boolean hasCome = hasJoined || isJoined;
            return isPresent
                    ? new Wait(sinceMs, nowMs, presentSinceMs == null ? nowMs : presentSinceMs, hasCome, visits)
                    : new Wait(sinceMs, isJoined ? nowMs : seenMs, null, false, visits + (hasCome ? 1 : 0));
        }

        boolean isWatched(long nowMs) {
            return presentSinceMs != null || (visits > 0 && nowMs - seenMs <= ABSENCE_MS);
        }

        boolean hangs(long nowMs) {
            return presentSinceMs != null && nowMs - presentSinceMs >= LIMIT_MS;
        }

        boolean keepsReturning() {
            return visits >= FEWEST_VISITS && seenMs - sinceMs >= LIMIT_MS;
        }
    }

    private StuckGroups(Map<Position, Wait> waits) {
        this.waits = waits;
        this.visitors = waits.entrySet().stream()
                .filter(one -> one.getValue().hasJoined() || one.getValue().visits() > 0)
                .map(one -> one.getKey().group())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The groups that the next reading must have even if they are empty. */
    public Set<String> visitors() {
        return visitors;
    }

    /**
     * Adds a reading. An offset whose leader has not answered keeps its time.
     *
     * @param joins the topics for which members have joined each group since the previous reading
     */
    public StuckGroups next(Lag reading, Map<String, Set<String>> joins, long nowMs) {
        Map<Position, Wait> next = new HashMap<>();
        for (GroupLag group : reading.groups()) {
            boolean isPresent = group.members() != null && group.members() > 0;
            for (GroupLag.TopicLag topic : group.topics()) {
                boolean isJoined = joins.getOrDefault(group.group(), Set.of()).contains(topic.topic());
                for (GroupLag.PartitionLag one : topic.partitions()) {
                    Position position =
                            new Position(group.group(), new Offset(topic.topic(), one.partition(), one.offset()));
                    Long lag = one.lag();
                    Wait wait = waits.getOrDefault(position, new Wait(nowMs, nowMs, null, false, 0))
                            .next(isPresent, isJoined, nowMs);
                    if ((lag == null ? waits.containsKey(position) : lag > MARKER_LAG) && wait.isWatched(nowMs)) {
                        next.put(position, wait);
                    }
                }
            }
        }
        return new StuckGroups(next);
    }

    /**
     * Leaves out the offsets that no record follows. It asks only about those that have stood still since an earlier
     * reading, so that groups which move cost nothing.
     *
     * @param exhausted returns those of the offsets that no record follows
     */
    public StuckGroups withRecords(UnaryOperator<Set<Offset>> exhausted, long nowMs) {
        Set<Offset> done = exhausted.apply(waits.entrySet().stream()
                .filter(one -> one.getValue().sinceMs() < nowMs)
                .map(one -> one.getKey().at())
                .collect(Collectors.toSet()));
        Map<Position, Wait> next = new HashMap<>(waits);
        next.keySet().removeIf(position -> done.contains(position.at()));
        return new StuckGroups(next);
    }

    /** Returns a condition for each group that is stuck, with the topics in which it is. */
    public List<Condition> conditions(long nowMs) {
        Map<String, Set<String>> hanging = new TreeMap<>();
        Map<String, Set<String>> returning = new TreeMap<>();
        waits.forEach((position, wait) -> {
            if (wait.hangs(nowMs) || wait.keepsReturning()) {
                (wait.hangs(nowMs) ? hanging : returning)
                        .computeIfAbsent(position.group(), first -> new TreeSet<>())
                        .add(position.at().topic());
            }
        });
        return Stream.concat(
                        lines(hanging, "records wait, but its offset does not move", "client:explain --by group"),
                        lines(returning, "its members come and go, and return to one offset", "group:offsets"))
                .toList();
    }

    private static Stream<Condition> lines(Map<String, Set<String>> topics, String why, String command) {
        return topics.entrySet().stream().map(one -> {
            String group = one.getKey();
            return Condition.of(
                            Condition.Level.WARNING,
                            Condition.GROUP,
                            group,
                            "group=" + group + " is stuck: " + why,
                            command + (group.startsWith("-") ? " -- " : " ") + Condition.word(group))
                    .withTopics(List.copyOf(one.getValue()));
        });
    }
}
