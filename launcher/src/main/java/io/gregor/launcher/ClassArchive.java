package io.gregor.launcher;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a class data sharing (CDS) archive of the loaded classes, which saves about a quarter of the CPU time of the
 * next start. The start script derives the file name from the Java version and the jars. It uses the archive if it
 * exists, and requests it otherwise. Owned by the thread that stops the node.
 */
final class ClassArchive {
    private static final Logger LOGGER = LoggerFactory.getLogger(ClassArchive.class);

    /** The last bytes of a whole archive, which the start script looks for. The JVM does not read them. */
    static final String END = "\nend of classes\n";

    private final Path file;

    private ClassArchive(Path file) {
        this.file = file;
    }

    /** Writes the archive if the start script has requested one. A failure is only logged. */
    static void writeIfAsked() {
        String asked = System.getProperty("gregor.class.archive", "");
        if (asked.isEmpty() || !isWorthWriting(Path.of(asked), Path.of(System.getProperty("gregor.home", "")))) {
            return;
        }
        try {
            new ClassArchive(Path.of(asked)).write();
        } catch (JMException | IOException | RuntimeException fault) {
            LOGGER.info("no class archive is written: file={} reason={}", asked, StartFaults.reason(fault));
        }
    }

    /** A node that restarts with another release would keep its cluster waiting for an archive that it does not use. */
    static boolean isWorthWriting(Path file, Path home) {
        return !Files.exists(file) && !Files.exists(home.resolve("updates/next"));
    }

    /** Writes a temporary file first, because several nodes of one distribution may stop at the same time. */
    private void write() throws JMException, IOException {
        long beganNs = System.nanoTime();
        Path own = Path.of(file + "." + ProcessHandle.current().pid());
        // The JVM joins the arguments and splits them again at blanks.
        String quoted = "\"" + own + "\"";
        try {
            Object said = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "vmCds",
                            new Object[] {new String[] {"dynamic_dump", quoted}},
                            new String[] {String[].class.getName()});
            LOGGER.debug("class archive: {}", said);
            publish(own, file);
            Duration took = Duration.ofNanos(System.nanoTime() - beganNs);
            LOGGER.info("classes are archived for the next start: file={} tookMs={}", file, took.toMillis());
        } finally {
            Files.deleteIfExists(own);
        }
    }

    /** Marks the archive's end, syncs it and gives it its name. The JVM crashes on an archive that is cut off. */
    static void publish(Path dumped, Path file) throws IOException {
        Set<PosixFilePermission> mode = Files.getPosixFilePermissions(dumped);
        Files.setPosixFilePermissions(dumped, Set.of(PosixFilePermission.OWNER_WRITE));
        Files.writeString(dumped, END, StandardOpenOption.APPEND);
        Files.setPosixFilePermissions(dumped, mode);
        try (FileChannel channel = FileChannel.open(dumped)) {
            channel.force(true);
        }
        Files.move(dumped, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
