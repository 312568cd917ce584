package io.gregor.itest.faults;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Owned by the main thread. The clients and their checker, which reports to {@link Timeline#finding} at once. */
public interface Workload extends AutoCloseable {
    /**
     * What all clients saw in one second. The latencies are those of acknowledged writes.
     *
     * @param atMs the second's beginning, since the epoch
     */
    record Second(long atMs, long acknowledged, long read, long errors, long medianMs, long p99Ms, long maxMs) {}

    /** Creates the topics and starts the clients. */
    void start(Testbed testbed, int recordsPerSecond);

    /** Waits until every client has succeeded again. Returns the names of those that have not. */
    List<String> awaitProgress(Duration limit);

    /** Stops writing, reads to the end, and makes the last checks. */
    void finish();

    List<Second> seconds();

    /** Totals in the order in which to show them, with keys such as {@code acknowledged} and {@code lost}. */
    Map<String, Long> counts();

    /** Ends all clients, also without {@link #finish}. */
    @Override
    void close();
}
