package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingSourcesTest {
    private final ManualTime time = new ManualTime();
    private final Set<Path> begun = new HashSet<>();
    private final Set<Path> finished = new HashSet<>();
    private final List<Path> compiled = new ArrayList<>();
    private final List<Path> deleted = new ArrayList<>();
    private final PendingSources sources = new PendingSources(time, file -> {
        begun.add(file);
        return finished.contains(file);
    });

    @TempDir
    Path deploy;

    @Test
    void compilesOneFileAtATimeInTheOrderOfTheSaves() throws IOException {
        Path first = save("B.java");
        Path second = save("A.java");
        pollAfter(0);
        assertThat(begun).containsExactly(first);
        assertThat(sources.shown()).extracting(one -> one.name()).containsExactly("B", "A");

        finished.addAll(List.of(first, second));
        pollAfter(0);
        pollAfter(0);

        assertThat(compiled).containsExactly(first, second);
        assertThat(sources.isEmpty()).isTrue();
    }

    @Test
    void aFileThatAnEditorDeletesAndWritesAgainIsNeverGone() throws IOException {
        Path file = deploy.resolve("A.java");
        for (int save = 0; save < 3; save++) {
            Files.deleteIfExists(file);
            sources.add(file);
            pollAfter(0);
            pollAfter(PendingSources.MISSING_MS - 1);
            Files.createFile(file);
            pollAfter(1);
        }

        assertThat(deleted).isEmpty();
    }

    @Test
    void aRenamedFileIsGoneOnlyOnceItsSuccessorIsCompiled() throws IOException {
        Path missing = deploy.resolve("A.java");
        sources.add(missing);
        Path other = save("B.java");
        pollAfter(0);
        assertThat(begun).containsExactly(other);

        pollAfter(PendingSources.MISSING_MS);
        finished.add(other);
        pollAfter(0);
        assertThat(compiled).containsExactly(other);
        assertThat(deleted).isEmpty();

        pollAfter(0);

        assertThat(deleted).containsExactly(missing);
    }

    private Path save(String name) throws IOException {
        Path file = Files.createFile(deploy.resolve(name));
        sources.add(file);
        return file;
    }

    private void pollAfter(long ms) {
        time.sleep(ms);
        sources.poll(compiled::add, deleted::add);
    }
}
