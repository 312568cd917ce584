package io.gregor.engine.log;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.jspecify.annotations.Nullable;

/** Kafka's channel for failed log directories, which also keeps the first fault of each. Shared: any thread. */
public final class RecordingFailureChannel extends LogDirFailureChannel {
    private final Map<String, IOException> faults = new ConcurrentHashMap<>();

    public RecordingFailureChannel(int directories) {
        super(directories);
    }

    @Override
    public void maybeAddOfflineLogDir(String directory, String message, @Nullable IOException fault) {
        faults.putIfAbsent(directory, fault == null ? new IOException(message) : fault);
        super.maybeAddOfflineLogDir(directory, message, fault);
    }

    /** The fault with which a directory was first reported. */
    public IOException fault(String directory) {
        return Objects.requireNonNull(faults.get(directory), directory);
    }
}
