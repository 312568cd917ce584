package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A new history for each test. Owned by the test thread. */
abstract class HistoryFixture {
    static final TopicPartition A = new TopicPartition("records", 0);
    static final TopicPartition B = new TopicPartition("copies", 0);

    final List<String> evidence = new ArrayList<>();
    final Findings findings = new Findings((check, detail) -> evidence.add(check + ": " + detail));
    History history;
    Writer writer;
    Verdict verdict;

    @BeforeEach
    void open(@TempDir Path directory) {
        history = new History(new Columns(directory.resolve("history")), findings, () -> 0);
        writer = history.writer("writer");
        verdict = new Verdict(history);
    }

    @AfterEach
    void close() {
        history.columns.close();
    }

    /** A record without an outcome, which the broker stores at this offset if at all. */
    Sighting sent(TopicPartition partition, long offset) {
        return new Sighting(partition, offset, writer.send(partition, 0));
    }

    Sighting acknowledged(TopicPartition partition, long offset) {
        Sighting seen = sent(partition, offset);
        writer.acknowledged(seen);
        return seen;
    }

    static Sighting at(long offset, Sighting other) {
        return new Sighting(other.partition(), offset, other.record());
    }

    Reader reader(IsolationLevel isolation) {
        return history.reader("reader", "group", isolation);
    }

    void endsWith(Sighting... visible) {
        endsWith(List.of(visible), List.of(visible));
    }

    void endsWith(List<Sighting> stored, List<Sighting> visible) {
        verdict.seal(A);
        verdict.seal(B);
        stored.forEach(verdict::stored);
        visible.forEach(verdict::visible);
        verdict.conclude();
    }

    void assertFinds(Check... checks) {
        assertThat(findings.counts().keySet()).as("%s", evidence).containsExactlyInAnyOrder(checks);
    }

    void assertFindsNothing() {
        assertThat(evidence).isEmpty();
    }
}
