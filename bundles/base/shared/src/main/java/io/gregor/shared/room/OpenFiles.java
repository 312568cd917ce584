package io.gregor.shared.room;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;

/**
 * The uses of the process's file descriptors, each with the percentage of the limit at which it is refused. The rest is
 * for existing logs, whose directory goes offline if they cannot open a file. Shared: any thread.
 */
public enum OpenFiles {
    NEW_LOGS(90),
    CLIENT_CONNECTIONS(95),
    NODE_CONNECTIONS(98);

    /** From Linux 6.2 on, its size is the number of open files, without the cost of listing them. */
    private static final File DESCRIPTORS = new File("/proc/self/fd");

    private final int percent;

    OpenFiles(int percent) {
        this.percent = percent;
    }

    /** How many more files this use may open; 0 or more. Its cost can grow with the number of open files. */
    public long room() {
        return Math.max(0, limit() * percent / 100 - open());
    }

    /** The process's {@code ulimit -n}. */
    public static long limit() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : -1;
        return limit < 0 ? Integer.MAX_VALUE : Math.min(limit, Integer.MAX_VALUE);
    }

    /** The reason and the way out, for a message. */
    public static String shortage() {
        return "too many open files: ulimit -n is " + limit() + ", raise it (LimitNOFILE of systemd)";
    }

    private static long open() {
        long size = DESCRIPTORS.length();
        if (size > 0) {
            return size;
        }
        try {
            return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                    ? system.getOpenFileDescriptorCount()
                    : 0;
        } catch (InternalError noFileLeftToCountWith) {
            return limit();
        }
    }
}
