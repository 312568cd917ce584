package io.gregor.itest.longrun.filters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A plugin with three record filters, which do to a record what the end of its key says. Immutable. */
public final class KeyFilters implements BundleActivator {
    /** The manifest header that makes the changing filter throw: {@code write}, {@code read} or {@code never}. */
    static final String THROWS = "X-Throws";

    static final String TOPICS = "filtered-";
    static final String REFUSE = "refuse";
    static final String CHANGE = "change";
    static final String HIDE = "hide";
    static final String PASS = "pass";

    @Override
    public void start(BundleContext context) {
        Bundle bundle = context.getBundle();
        register(context, "refusing", new Refusing());
        register(
                context,
                "changing",
                new Changing(
                        bundle.getVersion().getMajor(), bundle.getHeaders("").get(THROWS)));
        register(context, "hiding", new Hiding());
    }

    private static void register(BundleContext context, String name, RecordFilter filter) {
        context.registerService(
                RecordFilter.class, filter, new Hashtable<>(Map.of("filter.name", name, "topic", TOPICS + "*")));
    }

    @Override
    public void stop(BundleContext context) {}

    private static void forEach(FilteredRecords records, String kind, Consumer<FilteredRecord> action) {
        for (FilteredRecord record : records) {
            if (UTF_8.decode(record.key()).toString().endsWith(kind)) {
                action.accept(record);
            }
        }
    }

    /** Waits first, so that a replacement meets suspended requests and a producer has several in flight. */
    private record Refusing() implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            records.suspend(
                    new CompletableFuture<String>().completeOnTimeout("the key says so", 2, TimeUnit.MILLISECONDS),
                    Duration.ofSeconds(5),
                    reason -> forEach(records, REFUSE, record -> records.refuse(record, reason)));
        }
    }

    /** Appends the direction and the plugin's version to the value. */
    private record Changing(int version, String throwing) implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            change(records, "write");
        }

        @Override
        public void filterRead(FetchedRecords records) {
            change(records, "read");
        }

        private void change(FilteredRecords records, String direction) {
            forEach(
                    records,
                    CHANGE,
                    record -> record.replaceValue(
                            UTF_8.encode(UTF_8.decode(record.value()) + "," + direction + version)));
            if (direction.equals(throwing)) {
                throw new IllegalStateException("this version fails on " + direction);
            }
        }
    }

    private record Hiding() implements RecordFilter {
        @Override
        public void filterRead(FetchedRecords records) {
            forEach(records, HIDE, records::hide);
        }
    }
}
