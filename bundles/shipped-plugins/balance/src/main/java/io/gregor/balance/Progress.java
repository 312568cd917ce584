package io.gregor.balance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.balance.plan.Move;
import io.gregor.rules.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * What the task has done for an order, and what it must clean up. It is stored before the steps begin, so that the next
 * holder of the task knows them. Immutable.
 *
 * @param note why it waits, or how it has ended
 * @param ownRates the keys of the cluster's throttle rates that the task has set
 */
record Progress(
        String order,
        State state,
        String note,
        Amount done,
        Amount left,
        long movingMs,
        List<Step> steps,
        List<String> ownRates) {
    static final String KEY = "progress";
    static final Progress NONE = of("");

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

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
        TopicPartition name() {
            return new TopicPartition(topic, partition);
        }

        boolean changesDisk() {
            return !disk.isEmpty();
        }
    }

    static Progress of(String order) {
        return new Progress(order, State.PLANNING, "", Amount.NONE, Amount.NONE, 0, List.of(), List.of());
    }

    static Progress read(Cluster cluster) {
        Optional<String> text = cluster.stored(KEY);
        try {
            return text.isEmpty() ? NONE : JSON.readValue(text.get(), Progress.class);
        } catch (JsonProcessingException foreign) {
            throw new IllegalArgumentException(
                    "topic=__gregor_state_balance has a foreign record; delete the topic", foreign);
        }
    }

    String json() {
        return JSON.valueToTree(this).toString();
    }

    boolean hasEnded() {
        return order.isEmpty() || state.compareTo(State.DONE) >= 0;
    }

    Progress in(State next, String why) {
        return new Progress(order, next, why, done, left, movingMs, steps, ownRates);
    }

    Progress planned(Collection<Move> moves) {
        return new Progress(
                order, state, note, done, new Amount(moves.size(), Move.bytes(moves)), movingMs, steps, ownRates);
    }

    Progress moving(List<Step> next, List<String> rates) {
        return new Progress(order, State.MOVING, "", done, left, movingMs, next, rates);
    }

    Progress moved(List<Step> arrived, long tookMs) {
        return new Progress(
                order,
                state,
                note,
                done.plus(arrived, 1),
                left.plus(arrived, -1),
                movingMs + tookMs,
                List.of(),
                ownRates);
    }

    /** The time left follows from the speed so far. Until a twentieth is copied, the allowed rate says more. */
    String line(BalanceSettings settings) {
        String line = order.split(" ", 2)[0] + " " + Words.of(state) + ": moves=" + done.moves + "/"
                + (done.moves + left.moves) + " bytes=" + size(done.bytes) + "/" + size(done.bytes + left.bytes);
        if (state == State.MOVING) {
            double measuredMs = done.moves == 0 ? 0 : movingMs * work(left) / work(done);
            double allowedMs = 20 * done.bytes < left.bytes ? 1000.0 * left.bytes / settings.bytesPerSecond() : 0;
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
