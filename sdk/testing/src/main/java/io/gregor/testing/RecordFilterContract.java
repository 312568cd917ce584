package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.RecordFilter;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

/**
 * JUnit tests that every {@link RecordFilter} must pass. Extend this class, and supply the filter and samples for each
 * direction that it filters. Owned by the test's thread.
 */
public abstract class RecordFilterContract {
    private static final long TIME_MS = 1_000;
    private static final long ALLOCATED_BYTES = 1024 * 1024 * 1024;
    private static final String NAME = "[a-z0-9-]+";

    /** Constructor for subclasses. */
    protected RecordFilterContract() {}

    /** Returns the filter, set up as Declarative Services would. It may be the same instance on each call. */
    protected abstract RecordFilter filter();

    /** Returns batches that producers send; none by default. Each call must create new instances. */
    protected List<FakeWrittenRecords> writes() {
        return List.of();
    }

    /** Returns records that consumers fetch; none by default. Each call must create new instances. */
    protected List<FakeFetchedRecords> reads() {
        return List.of();
    }

    @Test
    void failsForNoneOfItsSamples() {
        assertFalse(samples().isEmpty(), "writes() or reads() must name at least one");

        calls(filter()).forEach(Runnable::run);
    }

    /** An exception is a retriable error, so one such record would hold up its producer, or all consumers. */
    @Test
    void decidesOnTombstonesAndMalformedRecords() {
        RecordFilter filter = filter();
        for (byte[] bytes : Arrays.asList(null, new byte[0], new byte[] {-1}, new byte[] {0, 127, -1, -1, -1, '{'})) {
            for (FakeRecords<?> sample : samples()) {
                sample.emptied().add(new ProducerRecord<>(sample.partition().topic(), bytes, bytes));
                assertDoesNotThrow(
                        calls(filter, sample)::run,
                        "pass, refuse or hide a record without headers whose key and value are "
                                + Arrays.toString(bytes));
            }
        }
    }

    @Test
    void servesManyThreadsAtATime() {
        RecordFilter filter = filter();
        FilterChecks.runConcurrently(() -> calls(filter));
    }

    @Test
    void keepsWithinItsBudget() {
        RecordFilter filter = filter();
        FilterChecks.assertBudget(filter.getClass(), TIME_MS, ALLOCATED_BYTES, () -> calls(filter));
    }

    @Test
    void declaresWhatItSees() {
        RecordFilter filter = filter();
        ComponentProperties declared = ComponentProperties.required(filter.getClass());
        String name = String.join(",", declared.all("filter.name"));

        assertTrue(name.matches(NAME), "@FiltersRecords: filter_name=" + name + " must match " + NAME);
        FilterChecks.assertLimits(declared);

        if (filter instanceof TopicSettings settings) {
            Set<String> keys = settings.topicSettings().names();
            assertTrue(
                    !declared.all("topic").isEmpty()
                            || keys.stream().anyMatch(key -> key.startsWith("filter." + name + ".")),
                    "no topic can ask for the filter: one of keys=" + keys + " must begin with filter." + name + ".");
        }
    }

    private List<FakeRecords<?>> samples() {
        return Stream.<FakeRecords<?>>concat(writes().stream(), reads().stream())
                .toList();
    }

    private List<FilterChecks.Calls> calls(RecordFilter filter) {
        return samples().stream().map(sample -> calls(filter, sample)).toList();
    }

    private static FilterChecks.Calls calls(RecordFilter filter, FakeRecords<?> sample) {
        return new FilterChecks.Calls(
                sample instanceof FakeWrittenRecords written
                        ? () -> filter.filterWrite(written)
                        : () -> filter.filterRead((FakeFetchedRecords) sample),
                sample.suspension);
    }
}
