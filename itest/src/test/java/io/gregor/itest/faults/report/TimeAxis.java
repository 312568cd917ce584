package io.gregor.itest.faults.report;

import java.util.Locale;
import java.util.stream.LongStream;

/** Immutable. Places and names the times of a run, which are milliseconds since the epoch. */
record TimeAxis(long beginMs, long endMs) {
    private static final long ZOOMED_MS = 180_000;
    private static final int MAX_TICKS = 10;

    long lengthMs() {
        return Math.max(1000, endMs - beginMs);
    }

    double percent(long atMs) {
        return Math.max(0, Math.min(100, 100.0 * (atMs - beginMs) / lengthMs()));
    }

    /** How many screens the run takes at three minutes each. */
    double zoom() {
        return Math.max(1, (double) lengthMs() / ZOOMED_MS);
    }

    /** The time since the beginning, such as {@code 2:05} or {@code 1:02:05}. */
    String clock(long atMs) {
        long seconds = Math.max(0, atMs - beginMs) / 1000;
        return seconds < 3600
                ? String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60)
                : String.format(Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
    }

    /** Round times, a few for each screen. The last leaves room for its label. */
    Html ticks(double screens) {
        long stepMs = LongStream.of(5, 10, 30, 60, 120, 300, 600, 1800, 3600, 14_400)
                .map(seconds -> seconds * 1000)
                .filter(step -> step * MAX_TICKS * screens >= lengthMs())
                .findFirst()
                .orElse(86_400_000);
        return Html.join(LongStream.iterate(beginMs, at -> at < endMs - stepMs / 2, at -> at + stepMs)
                .mapToObj(at -> Html.of("<span class='tick' style='left:%.4f%%'>%s</span>", percent(at), clock(at))));
    }

    static String duration(long ms) {
        if (ms < 1000) {
            return ms + " ms";
        }
        if (ms < 120_000) {
            return String.format(Locale.ROOT, "%.1f s", ms / 1000.0).replace(".0", "");
        }
        long minutes = ms / 60_000;
        return minutes < 60 ? minutes + " min " + ms / 1000 % 60 + " s" : minutes / 60 + " h " + minutes % 60 + " min";
    }
}
