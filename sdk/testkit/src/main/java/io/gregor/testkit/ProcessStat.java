package io.gregor.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * What {@code /proc/PID/stat} says of a process. Immutable.
 *
 * @param cpuSeconds user and system time since its start, with that of its ended children, such as a start script's
 */
public record ProcessStat(double cpuSeconds, long startTicks) {
    public static final double TICKS_PER_SECOND = 100;

    public static ProcessStat of(long pid) throws IOException {
        return parse(Files.readString(Path.of("/proc/" + pid, "stat")));
    }

    public static ProcessStat parse(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long ticks = Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum();
        return new ProcessStat(ticks / TICKS_PER_SECOND, Long.parseLong(fields[19]));
    }
}
