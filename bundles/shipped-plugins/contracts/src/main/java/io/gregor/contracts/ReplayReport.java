package io.gregor.contracts;

import io.gregor.api.shell.Rows;
import io.gregor.rules.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.protocol.Errors;

/** Counts what a replay does with each letter. It shows no value, because a mask may keep that from the user. Shared: any thread. */
final class ReplayReport {
    /** What became of a letter. Those that are violating or refused stay for the next replay. */
    enum Outcome {
        SENT,
        DUPLICATES,
        VIOLATING,
        REFUSED,
        FOREIGN,
        EXPIRED
    }

    private static final int EXAMPLES = 20;

    private final boolean isForOwner;
    private final Map<Outcome, Long> counts = new ConcurrentHashMap<>();
    private final List<Example> examples = new CopyOnWriteArrayList<>();

    private record Example(int partition, long offset, String reason) {}

    /** Only the node's own user gets the words of a filter, which may quote the record. */
    ReplayReport(boolean isForOwner) {
        this.isForOwner = isForOwner;
    }

    void add(Outcome outcome, long count) {
        counts.merge(outcome, count, Long::sum);
    }

    /** Both outcomes have room for examples. */
    void stays(Outcome outcome, ConsumerRecord<byte[], byte[]> letter, String reason) {
        add(outcome, 1);
        if (count(outcome) <= EXAMPLES / 2) {
            examples.add(new Example(letter.partition(), letter.offset(), reason));
        }
    }

    void refused(ConsumerRecord<byte[], byte[]> letter, Throwable fault) {
        stays(Outcome.REFUSED, letter, Errors.forException(fault) + (isForOwner ? ": " + fault.getMessage() : ""));
    }

    private long count(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    boolean hasSent() {
        return count(Outcome.SENT) > 0;
    }

    /** The counts so far, in one line. */
    String line() {
        return Stream.of(Outcome.values())
                .filter(outcome -> outcome == Outcome.SENT || count(outcome) > 0)
                .map(outcome -> Words.of(outcome) + "=" + count(outcome))
                .collect(Collectors.joining(" "));
    }

    Map<String, Object> result(String message) {
        Rows rows = new Rows("PART=partition", "OFFSET", "REASON");
        examples.forEach(example -> rows.add(example.partition(), example.offset(), example.reason()));
        if (count(Outcome.VIOLATING) + count(Outcome.REFUSED) > 0) {
            rows.note("the violating and refused letters stay, and the next replay tries them again");
        }
        if (count(Outcome.FOREIGN) > 0) {
            rows.note("foreign records are letters of another topic, or of a deleted one of this name, or no letters");
        }
        if (count(Outcome.EXPIRED) > 0) {
            rows.note("expired letters were removed from their topic before a replay could send them");
        }
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("message", message);
        Stream.of(Outcome.values()).forEach(outcome -> result.put(Words.of(outcome), count(outcome)));
        result.put("examples", rows);
        return result;
    }
}
