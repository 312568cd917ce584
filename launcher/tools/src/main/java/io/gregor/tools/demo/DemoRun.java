package io.gregor.tools.demo;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the demo, and cleans up however it ends. Shared: the main thread, and the shutdown hook, which runs after the last
 * step as well as on SIGINT, SIGTERM and SIGHUP.
 */
public final class DemoRun {
    /** Ctrl-C reaches the nodes too, and one of them can end before this process has handled the signal. */
    private static final long SIGNAL_DELAY_MS = 1_000;

    private final Path distribution =
            Path.of(System.getProperty("gregor.dist", "")).toAbsolutePath();
    private final CountDownLatch ending = new CountDownLatch(1);
    private final DemoArguments arguments;
    private final Screen screen;
    private final LocalCluster cluster;
    private volatile boolean hasFailed;

    /** Chooses the ports and the folder, but creates nothing. */
    public DemoRun(DemoArguments arguments, PrintStream out) {
        this.arguments = arguments;
        screen = new Screen(
                out,
                Boolean.getBoolean("gregor.demo.redraw"),
                Boolean.getBoolean("gregor.demo.color"),
                Boolean.getBoolean("gregor.demo.unicode"));
        cluster = new LocalCluster(distribution, Path.of(System.getProperty("java.io.tmpdir")), arguments.firstPort());
    }

    /** The caller must exit the process afterwards, also after a {@link DemoException}. */
    public void run() throws InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp, "gregor-demo-stop"));
        try {
            // The clients warn of every attempt to reach the killed broker.
            System.setErr(cluster.createFolder());
            new FailoverSteps(cluster, screen).run();
            if (arguments.stays()) {
                stay();
            } else {
                NextCommands.withoutCluster(screen, distribution);
            }
        } catch (Exception fault) {
            if (!ending.await(SIGNAL_DELAY_MS, TimeUnit.MILLISECONDS)) {
                hasFailed = true;
                throw new DemoException((fault instanceof DemoException ? fault.getMessage() : fault.toString())
                        + (Files.exists(cluster.folder()) ? "; the logs are kept in " + cluster.folder() : ""));
            }
        }
    }

    private void stay() throws IOException, InterruptedException {
        if (arguments.isInteractive()) {
            // Drops what was typed during the steps.
            System.in.readNBytes(System.in.available());
        }
        NextCommands.withCluster(screen, cluster);
        if (System.in.read() < 0 && !arguments.isInteractive()) {
            ending.await();
        }
    }

    private void cleanUp() {
        ending.countDown();
        cluster.stop();
        if (hasFailed) {
            return;
        }
        try {
            cluster.deleteFolder();
            screen.printLast("All nodes are stopped, and their folder is deleted.");
        } catch (IOException fault) {
            screen.printLast("All nodes are stopped, but " + cluster.folder() + " cannot be deleted: " + fault);
        }
    }
}
