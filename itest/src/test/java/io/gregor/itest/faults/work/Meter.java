package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Workload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Shared: any thread. Sums up each second of the clients' work. */
final class Meter {
    private final LongSupplier clockMs;
    private final List<Workload.Second> seconds = new ArrayList<>();
    private final List<Long> latenciesMs = new ArrayList<>();
    private long secondMs;
    private long read;
    private long errors;

    Meter(LongSupplier clockMs) {
        this.clockMs = clockMs;
        secondMs = clockMs.getAsLong() / 1000 * 1000;
    }

    synchronized void acknowledged(long latencyMs) {
        advance();
        latenciesMs.add(latencyMs);
    }

    synchronized void read(int records) {
        advance();
        read += records;
    }

    synchronized void error() {
        advance();
        errors++;
    }

    /** All seconds up to the last event, also those in which nothing happened. */
    synchronized List<Workload.Second> seconds() {
        return Stream.concat(seconds.stream(), Stream.of(current())).toList();
    }

    private void advance() {
        for (long nowMs = clockMs.getAsLong(); secondMs + 1000 <= nowMs; secondMs += 1000) {
            seconds.add(current());
            latenciesMs.clear();
            read = 0;
            errors = 0;
        }
    }

    private Workload.Second current() {
        Collections.sort(latenciesMs);
        return new Workload.Second(
                secondMs, latenciesMs.size(), read, errors, percentile(50), percentile(99), percentile(100));
    }

    private long percentile(int percent) {
        return latenciesMs.isEmpty() ? 0 : latenciesMs.get((latenciesMs.size() * percent - 1) / 100);
    }
}
