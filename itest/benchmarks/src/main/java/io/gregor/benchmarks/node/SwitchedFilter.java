package io.gregor.benchmarks.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.RequestHandler;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/**
 * The plugin of {@link FiltersLoad}, which runs in the node. A request to its API registers a record filter or none. A
 * new jar for each window would have to be compiled again. Shared: any thread, one request at a time.
 */
public final class SwitchedFilter implements BundleActivator {
    static final short API_KEY = 10_000;
    static final String TOPIC = "filtered";
    static final int WAIT_MS = 100;

    private final LongAdder seen = new LongAdder();
    private final AtomicReference<Runnable> removal = new AtomicReference<>(() -> {});

    enum Kind {
        NONE,
        READING,
        BRIEF_READING,
        WAITING
    }

    /** The request is the name of a kind, or empty. The response counts the records that the filters have seen. */
    @Override
    public void start(BundleContext context) {
        RequestHandler handler = request -> {
            String kind = UTF_8.decode(request.bodyBytes()).toString();
            if (!kind.isEmpty()) {
                switchTo(Kind.valueOf(kind), context);
            }
            request.respondBytes(ByteBuffer.allocate(Long.BYTES).putLong(0, seen.sum()));
        };
        context.registerService(
                RequestHandler.class,
                handler,
                FrameworkUtil.asDictionary(Map.of(
                        "api.key", (int) API_KEY, "role", "broker", "api.min.version", 0, "api.max.version", 0)));
    }

    private void switchTo(Kind kind, BundleContext context) {
        removal.getAndSet(() -> {}).run();
        if (kind != Kind.NONE) {
            RecordFilter filter = kind == Kind.WAITING ? new Waiting(seen) : new Reading(seen);
            // The node remembers a filter that fails closed, and would refuse the topic while that filter is away.
            Map<String, Object> properties = Map.of(
                    "filter.name",
                    "benchmark",
                    "topic",
                    TOPIC,
                    "filter.fails",
                    "open",
                    "filter.brief",
                    kind == Kind.BRIEF_READING);
            removal.set(
                    context.registerService(RecordFilter.class, filter, FrameworkUtil.asDictionary(properties))
                            ::unregister);
        }
    }

    @Override
    public void stop(BundleContext context) {}

    /** Its count depends on all that it reads, so the compiler cannot leave that out. */
    private record Reading(LongAdder seen) implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            read(records);
        }

        @Override
        public void filterRead(FetchedRecords records) {
            read(records);
        }

        private void read(FilteredRecords records) {
            int count = 0;
            for (FilteredRecord record : records) {
                ByteBuffer value = record.value();
                if (record.key() == null
                        && record.headers().isEmpty()
                        && record.timestamp() > 0
                        && value != null
                        && (value.get(value.position()) | value.get(value.limit() - 1)) != 0) {
                    count++;
                }
            }
            seen.add(count);
        }
    }

    private record Waiting(LongAdder seen) implements RecordFilter {
        @Override
        public void filterWrite(WrittenRecords records) {
            records.suspend(
                    new CompletableFuture<Boolean>().completeOnTimeout(true, WAIT_MS, TimeUnit.MILLISECONDS),
                    Duration.ofSeconds(5),
                    result -> records.forEach(record -> seen.increment()));
        }
    }
}
