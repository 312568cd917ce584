package io.gregor.internal.storage;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/**
 * The log directories of this broker. A service of the storage bundle with the property {@code role}. It is registered
 * as soon as the directories are locked, before any log is loaded; {@link Logs} follows after recovery.
 * Shared: any thread.
 */
public interface LogDirectories {
    /** Returns the ids of the online directories by absolute path. The broker registers with them. */
    Map<String, Uuid> ids();

    /** Describes all log directories in configured order. Partitions are counted once their logs are loaded. */
    List<DirectoryRow> rows();

    /** Reads the broker epoch from the clean shutdown files, for registration; empty after an unclean shutdown. */
    OptionalLong previousBrokerEpoch();

    /**
     * Sets the epoch that is written to the clean shutdown files at shutdown. Called after each registration.
     *
     * @param epoch the broker's epoch, at least 0
     */
    void brokerEpoch(long epoch);

    /** Returns the epoch last set by {@link #brokerEpoch(long)}, or -1. */
    long brokerEpoch();

    /**
     * Adds a listener that receives the id of each directory that fails from now on, so that it can notify the
     * controller. The directory's partitions are offline by then. Directories that failed earlier are not in
     * {@link #ids}.
     *
     * @param listener called on the thread that handles the failure; must not block
     * @return removes the listener when run
     */
    Runnable onFailure(Consumer<Uuid> listener);

    /**
     * Adds a listener that receives the ids of the cordoned directories ({@code cordoned.log.dirs}, which get no new
     * logs), so that it can notify the controller. It is called at once if there are any, and after each change.
     *
     * @param listener called on the calling thread and on the reconfiguration thread; must not block
     * @return removes the listener when run
     */
    Runnable onCordoned(Consumer<Set<Uuid>> listener);
}
