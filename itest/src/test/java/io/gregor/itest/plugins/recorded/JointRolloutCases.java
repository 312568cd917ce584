package io.gregor.itest.plugins.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.shipped.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A handler, its library and its renamed key are one change. */
public class JointRolloutCases {
    private final Cluster cluster = SharedCluster.borrow();

    @TempDir
    private Path files;

    @AfterEach
    void removePlugins() {
        cluster.restore();
        for (String subject : List.of("Checked", "text", "Checked.cfg")) {
            cluster.shell(1, "plugin:remove " + subject + " --cluster --force");
        }
    }

    @Test
    void oneCommandBringsThreeFilesAndOneUndoTakesThemBack() throws IOException {
        CheckedVersion first = CheckedVersion.write(files, 1);
        CheckedVersion second = CheckedVersion.write(files, 2);
        Operator operator = new Operator(cluster.spec(1).home());
        operator.run(first.rollout());

        try (HandlerCalls calls = new HandlerCalls(cluster)) {
            assertThat(operator.run(second.rollout())).contains("rolled out", "nodes=1,2,3");
            second.awaitOn(cluster, Cluster.BROKERS);

            assertThat(operator.run("change:undo")).contains("rolled out", "nodes=1,2,3");
            first.awaitOn(cluster, Cluster.BROKERS);
            calls.finish(first, second);
        }
    }

    @Test
    void aPluginMovesWithALibraryThatIsRolledOutAloneAndBackWithItsUndo() throws IOException {
        CheckedVersion first = CheckedVersion.write(files, 1);
        Operator operator = new Operator(cluster.spec(1).home());
        operator.run(first.rollout());

        operator.run("plugin:rollout " + first.writeLibrary(1, "patched") + CheckedVersion.BRIEFLY);
        assertThat(Cluster.BROKERS)
                .allSatisfy(
                        id -> assertThat(Requests.hear(cluster.spec(id).port())).contains("patched"));

        operator.run("change:undo");
        first.awaitOn(cluster, Cluster.BROKERS);

        operator.run("plugin:rollout " + first.writeLibrary(1, "patched") + CheckedVersion.BRIEFLY);
        Files.writeString(first.folder().resolve("Checked.cfg"), "other=value\n", StandardOpenOption.APPEND);
        operator.run(first.rollout());
        first.awaitOn(cluster, Cluster.BROKERS);

        Path misnamed =
                Files.move(first.folder().resolve("Checked.cfg"), first.folder().resolve("checked.cfg"));
        assertThat(cluster.shell(1, "plugin:rollout " + misnamed + CheckedVersion.BRIEFLY)
                        .output())
                .contains("no plugin reads file=checked.cfg", "pids=Checked");
    }
}
