package io.gregor.itest.faults.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A plugin with a waiting and a changing record filter for the topics of the load. Immutable. */
public final class LoadFilters implements BundleActivator {
    static final List<String> TOPICS = List.of("records", "copies", "probe");

    /** The headers that the filters add to each record, in this order. Their value is the plugin's version. */
    static final List<String> MARKS = List.of("write-waited", "write-changed", "read-changed", "read-waited");

    @Override
    public void start(BundleContext context) {
        String version = context.getBundle().getVersion().toString();
        register(context, "waiting", 2, new Waiting(version));
        register(context, "changing", 1, new Changing(version));
    }

    private static void register(BundleContext context, String name, int ranking, RecordFilter filter) {
        context.registerService(
                RecordFilter.class,
                filter,
                new Hashtable<>(Map.of("filter.name", name, "topic", TOPICS, "service.ranking", ranking)));
    }

    @Override
    public void stop(BundleContext context) {}

    /** The waits differ, so a later request of a connection would overtake an earlier one if it could. */
    private record Waiting(String version) implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            markLater(records, "write-waited");
        }

        @Override
        public void filterRead(FetchedRecords records) {
            markLater(records, "read-waited");
        }

        private void markLater(FilteredRecords records, String mark) {
            long waitMs = ThreadLocalRandom.current().nextLong(1, 21);
            records.suspend(
                    new CompletableFuture<byte[]>()
                            .completeOnTimeout(version.getBytes(UTF_8), waitMs, TimeUnit.MILLISECONDS),
                    Duration.ofSeconds(5),
                    value -> records.forEach(record -> record.addHeader(mark, value)));
        }
    }

    /** A read undoes what a write did, so a value is damaged if it misses one of them or passes one twice. */
    private record Changing(String version) implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            records.forEach(record -> add(record, 1, "write-changed"));
        }

        @Override
        public void filterRead(FetchedRecords records) {
            records.forEach(record -> add(record, -1, "read-changed"));
        }

        private void add(FilteredRecord record, int toEachByte, String mark) {
            ByteBuffer value = record.value();
            ByteBuffer changed = ByteBuffer.allocate(value.remaining());
            while (value.hasRemaining()) {
                changed.put((byte) (value.get() + toEachByte));
            }
            record.replaceValue(changed.flip());
            record.addHeader(mark, version.getBytes(UTF_8));
        }
    }
}
