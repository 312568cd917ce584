package io.gregor.engine.log;

import java.io.File;
import java.nio.file.Path;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log directory as Kafka's log manager sees it. The log manager takes every folder that it lists for a log: it fails
 * on {@code lost+found}, and writes into {@code backup-2025}. It even cuts a {@code -stray} log by the checkpoints
 * of its successor. This listing leaves such folders out. Shared: any thread.
 */
public final class FilteredDirectory extends File {
    private static final long serialVersionUID = 1L;

    private transient volatile Set<String> hidden = Set.of();

    public FilteredDirectory(Path path) {
        super(path.toString());
    }

    public void hide(Set<String> names) {
        hidden = Set.copyOf(names);
    }

    @Override
    public File @Nullable [] listFiles() {
        return listFiles((directory, name) -> !hidden.contains(name) && !name.endsWith("-stray"));
    }
}
