package io.gregor.itest.longrun.filters;

import java.util.List;
import java.util.Map;

/** The producers and the consumer of one library. Shared: any thread, but only one writes at a time. */
interface Client extends AutoCloseable {
    /** A value is its key and this, which every codec can shrink. */
    String PADDING = "x".repeat(100);

    /** Records for the producer of this mode and codec. A transaction is also aborted if one of them fails. */
    record Write(String mode, String codec, String topic, int partition, boolean aborts, List<String> keys) {}

    record Read(String key, String value) {}

    /** Sends the records in several batches, retries what is retriable, and returns the error of each key that failed. */
    Map<String, String> write(Write write);

    /** Starts a group's only member. It reads committed records, 4 KB of a partition at a time, and waits 500 ms. */
    void subscribe(String topic);

    /** What the consumer has returned so far. Throws if an error has reached the application. */
    List<Read> read();

    @Override
    void close();
}
