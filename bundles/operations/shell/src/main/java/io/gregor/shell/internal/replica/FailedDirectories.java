package io.gregor.shell.internal.replica;

import io.gregor.internal.storage.LogDirectories;
import java.util.List;

/** Words the warnings of {@code gregor status} about failed log directories. Immutable. */
public final class FailedDirectories {
    private FailedDirectories() {}

    /** One line for each directory that has failed, at the start or since. */
    public static List<String> warnings(LogDirectories directories) {
        return directories.rows().stream()
                .filter(row -> row.state().equals("failed"))
                .map(row -> "log directory has failed, and its replicas are offline: directory=" + row.path()
                        + "; fix the cause that the node's log names, and restart the node")
                .toList();
    }
}
