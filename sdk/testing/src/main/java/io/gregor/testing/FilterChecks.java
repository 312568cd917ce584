package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the contracts of request filters and record filters both check. Immutable. */
final class FilterChecks {
    private static final int THREADS = 8;
    private static final int ATTEMPTS = 20;

    private FilterChecks() {}

    /** The first call of a filter for a sample, and the calls that it asks for by suspending, and what the node does afterwards. */
    record Calls(Runnable first, FakeSuspension suspension, Runnable afterwards) implements Runnable {
        Calls(Runnable first, FakeSuspension suspension) {
            this(first, suspension, () -> {});
        }

        @Override
        public void run() {
            forEach(Runnable::run);
        }

        void forEach(Consumer<Runnable> runner) {
            runner.accept(first);
            suspension.resume(runner);
            afterwards.run();
        }
    }

    /** Runs new samples on each of several threads. */
    static void runConcurrently(Supplier<List<? extends Runnable>> samples) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            Stream.generate(samples)
                    .limit(THREADS)
                    .map(own -> CompletableFuture.runAsync(() -> own.forEach(Runnable::run), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdown();
        }
    }

    /** One of several attempts must keep the budget, because build machines are slow and shared. Waits are free. */
    static void assertBudget(Class<?> filter, long defaultMs, long defaultBytes, Supplier<List<Calls>> samples) {
        ComponentProperties declared = ComponentProperties.of(filter).orElse(new ComponentProperties(Map.of()));
        long limitMs = declared.number("filter.time.ms", defaultMs);
        long limitBytes = declared.number("filter.allocated.bytes", defaultBytes);
        for (int sample = 0; sample < samples.get().size(); sample++) {
            List<String> excess = new ArrayList<>();
            int attempts = 0;
            do {
                excess.clear();
                samples.get().get(sample).forEach(call -> measure(call, limitMs, limitBytes, excess));
            } while (!excess.isEmpty() && ++attempts < ATTEMPTS);
            assertTrue(excess.isEmpty(), String.join("; ", excess));
        }
    }

    private static void measure(Runnable call, long limitMs, long limitBytes, List<String> excess) {
        long beganBytes = allocatedBytes();
        long beganNs = System.nanoTime();
        call.run();
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs);
        long bytes = allocatedBytes() - beganBytes;
        if (tookMs > limitMs) {
            excess.add("over filter.time.ms=" + limitMs + ": tookMs=" + tookMs);
        }
        if (bytes > limitBytes) {
            excess.add("over filter.allocated.bytes=" + limitBytes + ": allocatedBytes=" + bytes);
        }
    }

    static void assertLimits(ComponentProperties declared) {
        long timeMs = declared.number("filter.time.ms", 1);
        assertTrue(
                List.of("open", "closed").containsAll(declared.all("filter.fails")),
                "filter.fails=" + declared.all("filter.fails"));
        assertTrue(declared.number("filter.limit.ms", timeMs) >= timeMs, "filter.limit.ms is below filter.time.ms");
        for (String name : List.of(
                "filter.time.ms", "filter.allocated.bytes", "filter.faults", "filter.window.ms", "filter.retry.ms")) {
            assertTrue(declared.number(name, 1) >= 1, name + " must be >= 1");
        }
        for (String topic : declared.all("topic")) {
            assertTrue(topic.matches("[\\w.-]*\\*?"), "topic=" + topic + " must be a name, or a prefix that ends in *");
        }
    }

    private static long allocatedBytes() {
        return ManagementFactory.getThreadMXBean() instanceof ThreadMXBean threads
                ? threads.getCurrentThreadAllocatedBytes()
                : 0;
    }
}
