package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WriteOutcome;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.Errors;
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

    /** A producer sends a batch again unless that batch is committed. A filter that takes the retry for a duplicate loses the records. */
    @Test
    void passesTheRetryOfABatchThatWasNotCommitted() {
        RecordFilter filter = filter();
        for (WriteOutcome outcome :
                List.of(new WriteOutcome.Refused(Errors.NOT_ENOUGH_REPLICAS), new WriteOutcome.Unknown())) {
            for (int index = 0; index < writes().size(); index++) {
                FakeWrittenRecords first = writes().get(index);
                FakeWrittenRecords retry = writes().get(index);
                calls(filter, first, outcome).run();
                calls(filter, retry, outcome).run();
                assertTrue(
                        retry.refusal() != null
                                || retry.passed().size() >= first.passed().size(),
                        "after outcome=" + outcome
                                + ", the filter drops records of the retry; wait for WrittenRecords.outcome");
            }
        }
    }

    /** A call can still arrive after the end of a leadership, and a follower serves reads too. */
    @Test
    void decidesWhetherOrNotItsBrokerLeads() {
        RecordFilter filter = filter();
        for (boolean isLeader : List.of(true, false)) {
            for (FakeRecords<?> sample : samples()) {
                filter.leadershipChanged(sample.partition(), isLeader);
                assertDoesNotThrow(calls(filter, sample)::run, "after leadershipChanged with isLeader=" + isLeader);
            }
        }
    }

    /** The node asks again at once for a record whose time has come, so such a hold never ends. */
    @Test
    void holdsRecordsOnlyUntilAFutureTime() {
        RecordFilter filter = filter();
        for (FakeFetchedRecords sample : reads()) {
            Instant before = Instant.now();
            calls(filter, sample).run();
            sample.heldFrom()
                    .ifPresent(
                            hold -> assertFalse(hold.until().isBefore(before), "it holds until a past time: " + hold));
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
        return sample instanceof FakeWrittenRecords written
                ? calls(filter, written, new WriteOutcome.Committed(0))
                : new FilterChecks.Calls(() -> filter.filterRead((FakeFetchedRecords) sample), sample.suspension);
    }

    private static FilterChecks.Calls calls(RecordFilter filter, FakeWrittenRecords written, WriteOutcome outcome) {
        return new FilterChecks.Calls(
                () -> filter.filterWrite(written), written.suspension, () -> written.end(outcome));
    }
}
