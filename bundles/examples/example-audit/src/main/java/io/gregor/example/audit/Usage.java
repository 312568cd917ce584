package io.gregor.example.audit;

/**
 * The traffic of one caller. Immutable.
 *
 * @param requests the number of Produce and Fetch requests
 * @param bytesIn bytes of the requests, without headers
 * @param bytesOut bytes of the responses, without headers
 * @param errors the number of partition responses with an error
 * @param throttleMs the total throttle time in the responses, in milliseconds
 */
record Usage(long requests, long bytesIn, long bytesOut, long errors, long throttleMs) {
    static final Usage NONE = new Usage(0, 0, 0, 0, 0);

    static Usage request(long bytes) {
        return new Usage(1, bytes, 0, 0, 0);
    }

    static Usage response(long bytes, long errors, long throttleMs) {
        return new Usage(0, 0, bytes, errors, throttleMs);
    }

    Usage plus(Usage other) {
        return new Usage(
                requests + other.requests,
                bytesIn + other.bytesIn,
                bytesOut + other.bytesOut,
                errors + other.errors,
                throttleMs + other.throttleMs);
    }

    /** Bytes in both directions. Decides which callers keep their own line. */
    long bytes() {
        return bytesIn + bytesOut;
    }
}
