package io.gregor.storage.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.engine.log.RecordingFailureChannel;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.disk.DiskAccess;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.storage.internals.log.LogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles a failed log directory: takes its partitions offline, closes its logs, then calls the listeners that notify
 * the controller. Owned by the {@code LogDirFailureHandler} thread, and before its start by the metadata loader
 * thread. Any thread may add listeners.
 */
final class DirectoryFailures implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(DirectoryFailures.class);

    private final RecordingFailureChannel channel;
    private final LogManager manager;
    private final Consumer<String> onAllFailed;
    private final List<Consumer<String>> takeOffline = new CopyOnWriteArrayList<>();
    private final List<Consumer<Uuid>> listeners = new CopyOnWriteArrayList<>();
    private final Thread thread = EngineThread.daemon("LogDirFailureHandler", this::handleAll);
    private final Object lock = new Object();

    /** Whether the thread waits for a failure. Only then may it be interrupted. */
    @GuardedBy("lock")
    private boolean isWaiting;

    @GuardedBy("lock")
    private boolean isClosed;

    DirectoryFailures(RecordingFailureChannel channel, LogManager manager, Consumer<String> onAllFailed) {
        this.channel = channel;
        this.manager = manager;
        this.onAllFailed = onAllFailed;
    }

    void start() {
        thread.start();
    }

    /** The action receives the path of a failed directory before its logs are closed. */
    Runnable addTakeOffline(Consumer<String> action) {
        takeOffline.add(action);
        return () -> takeOffline.remove(action);
    }

    /** The listener receives the id of a failed directory after its logs are closed. */
    Runnable addListener(Consumer<Uuid> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    private void handleAll() {
        try {
            while (beginWait()) {
                String directory = channel.takeNextOfflineLogDir();
                endWait();
                handle(directory, explain(directory));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean beginWait() {
        synchronized (lock) {
            isWaiting = !isClosed;
            return isWaiting;
        }
    }

    /** Clears a late interrupt. Taking partitions offline completes fetches, and it would close the logs that they read. */
    private void endWait() {
        synchronized (lock) {
            isWaiting = false;
            Thread.interrupted();
        }
    }

    /** Takes a directory offline before {@link #start}, or throws the fault if it is the last one. */
    void failAtStartup(String directory, StorageFaultException fault) {
        if (manager.liveLogDirs().size() == 1) {
            throw fault;
        }
        handle(directory, fault);
    }

    /** Calls {@link #failAtStartup} for each online directory that the log manager has reported so far. */
    void failReported() {
        for (File directory : List.copyOf(manager.liveLogDirs())) {
            String path = directory.getAbsolutePath();
            if (channel.hasOfflineLogDir(path)) {
                failAtStartup(path, explain(path));
            }
        }
    }

    private StorageFaultException explain(String directory) {
        return DiskAccess.explain(Path.of(directory), channel.fault(directory));
    }

    private void handle(String directory, StorageFaultException fault) {
        if (!manager.isLogDirOnline(directory)) {
            return;
        }
        LOGGER.error(
                "log directory failed, its partitions are taken offline: directory={} reason={}",
                directory,
                fault.getMessage());
        Uuid id = manager.directoryId(directory).orElse(null);
        try {
            takeOffline.forEach(action -> action.accept(directory));
            if (manager.liveLogDirs().size() == 1) {
                onAllFailed.accept("directory=" + directory + " reason=" + fault.getMessage());
                return;
            }
            manager.handleLogDirFailure(directory);
            if (id != null) {
                listeners.forEach(listener -> listener.accept(id));
            }
        } catch (RuntimeException e) {
            LOGGER.error("could not take a failed log directory offline: directory={}", directory, e);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            isClosed = true;
            if (isWaiting) {
                thread.interrupt();
            }
        }
        if (thread == Thread.currentThread()) {
            return;
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
