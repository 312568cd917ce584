package io.gregor.balance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.balance.plan.Layout;
import io.gregor.balance.plan.Move;
import io.gregor.rules.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What the task has done for an order, and what it must clean up. It is stored before the steps begin, so that the next
 * holder of the task knows them. Immutable.
 *
 * @param note why it waits, or how it has ended
 * @param left includes the steps
 * @param ownRates the keys of the cluster's throttle rates that the task sets
 * @param copiedBytes what the steps have copied so far
 * @param advancedAtMs when a copy last got closer to its end, since the epoch; 0 if release 0.2 has stored this
 */
record Progress(
        String order,
        State state,
        String note,
        Amount done,
        Amount left,
        long movingMs,
        List<Step> steps,
        List<String> ownRates,
        List<Blocked> obstacles,
        long copiedBytes,
        long advancedAtMs) {
    static final String KEY = "progress";
    static final Progress NONE = of("");

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** Release 0.2 stores no obstacles. */
    Progress {
        obstacles = Objects.requireNonNullElse(obstacles, List.of());
    }

    enum State {
        PLANNING,
        MOVING,
        WAITING,
        DONE,
        CANCELLED,
        FAILED
    }

    record Amount(long moves, long bytes) {
        static final Amount NONE = new Amount(0, 0);

        Amount plus(List<Step> steps, int sign) {
            return new Amount(
                    moves + (long) sign * steps.size(),
                    bytes + sign * steps.stream().mapToLong(Step::bytes).sum());
        }
    }

    /** A move under way, with the entries that the task adds to its topic's list of throttled replicas. */
    record Step(
            String topic,
            String topicId,
            int partition,
            List<Integer> from,
            List<Integer> to,
            String disk,
            long bytes,
            long bytesPerSecond,
            List<String> throttled) {
        static Step of(Move move, List<String> throttled) {
            Layout.Partition one = move.partition();
            return new Step(
                    one.name().topic(),
                    one.topicId().toString(),
                    one.name().partition(),
                    one.replicas(),
                    move.to(),
                    move.disk(),
                    move.bytes(),
                    one.bytesPerSecond(),
                    throttled);
        }

        /** The brokers that copy the partition. */
        List<Integer> receivers() {
            return to.stream().filter(id -> changesDisk() || !from.contains(id)).toList();
        }

        TopicPartition name() {
            return new TopicPartition(topic, partition);
        }

        boolean changesDisk() {
            return !disk.isEmpty();
        }
    }

    static Progress of(String order) {
        return new Progress(
                order, State.PLANNING, "", Amount.NONE, Amount.NONE, 0, List.of(), List.of(), List.of(), 0, 0);
    }

    static Progress read(Map<String, String> state) {
        String text = state.get(KEY);
        try {
            return text == null ? NONE : JSON.readValue(text, Progress.class);
        } catch (JsonProcessingException foreign) {
            throw new IllegalArgumentException(
                    "topic=" + Cluster.STATE_TOPIC + " has a foreign record; delete the topic", foreign);
        }
    }

    String json() {
        return JSON.valueToTree(this).toString();
    }

    boolean hasEnded() {
        return order.isEmpty() || state.compareTo(State.DONE) >= 0;
    }

    Progress in(State next, String why, List<Blocked> blocked) {
        return new Progress(
                order,
                next,
                Blocked.line(why, blocked),
                done,
                left,
                movingMs,
                steps,
                ownRates,
                blocked,
                copiedBytes,
                advancedAtMs);
    }

    Progress planned(Collection<Move> moves) {
        return with(done, new Amount(moves.size(), Move.bytes(moves)).plus(steps, 1), steps, ownRates);
    }

    Progress began(List<Step> more, List<String> rates) {
        return with(done, left, Stream.concat(steps.stream(), more.stream()).toList(), rates);
    }

    Progress withRates(List<String> rates) {
        return with(done, left, steps, rates);
    }

    Progress ended(Step step, boolean hasArrived) {
        List<Step> arrived = hasArrived ? List.of(step) : List.of();
        return with(
                done.plus(arrived, 1),
                left.plus(arrived, -1),
                steps.stream().filter(one -> !one.equals(step)).toList(),
                ownRates);
    }

    /** After moves that copy nothing, and need no steps. */
    Progress madeAtOnce(int moves) {
        return with(new Amount(done.moves + moves, done.bytes), Amount.NONE, steps, ownRates);
    }

    Progress advanced(long copied, long tookMs, long nowMs) {
        return new Progress(
                order, state, note, done, left, movingMs + tookMs, steps, ownRates, obstacles, copied, nowMs);
    }

    private Progress with(Amount nowDone, Amount nowLeft, List<Step> underWay, List<String> rates) {
        long copied = Math.min(copiedBytes, Amount.NONE.plus(underWay, 1).bytes);
        return new Progress(
                order, state, note, nowDone, nowLeft, movingMs, underWay, rates, obstacles, copied, advancedAtMs);
    }

    /** The time left follows from the speed so far. Until a twentieth is copied, the allowed rate says more. */
    String line(BalanceSettings settings) {
        Amount behind = new Amount(done.moves, done.bytes + copiedBytes);
        Amount ahead = new Amount(left.moves, left.bytes - copiedBytes);
        String line = OrderText.kind(order) + " " + Words.of(state) + ": moves=" + done.moves + "/"
                + (done.moves + left.moves) + " bytes=" + size(behind.bytes) + "/" + size(done.bytes + left.bytes);
        if (state == State.MOVING) {
            double measuredMs = behind.equals(Amount.NONE) ? 0 : movingMs * work(ahead) / work(behind);
            double allowedMs = 20 * behind.bytes < ahead.bytes ? 1000.0 * ahead.bytes / settings.bytesPerSecond() : 0;
            line += " left=" + time((long) Math.max(measuredMs, allowedMs));
        }
        return note.isEmpty() ? line : line + "; " + note;
    }

    /** A move takes about as long as copying a few more megabytes. */
    private static double work(Amount amount) {
        return amount.bytes + amount.moves * 2e6;
    }

    static String size(long bytes) {
        return bytes < 1e9
                ? String.format(Locale.ROOT, "%.1fMB", bytes / 1e6)
                : String.format(Locale.ROOT, "%.1fGB", bytes / 1e9);
    }

    static String time(long timeMs) {
        return Duration.ofSeconds((timeMs + 999) / 1000).toString().substring(2).toLowerCase(Locale.ROOT);
    }
}
