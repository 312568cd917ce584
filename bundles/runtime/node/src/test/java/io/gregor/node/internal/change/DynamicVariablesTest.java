package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DynamicVariablesTest {
    @TempDir
    Path home;

    @Test
    void aDynamicListSelectsAmongTheProvidersThatTheFileDefines() throws IOException {
        Path secrets = Files.writeString(home.resolve("secrets.properties"), "threads=11");
        NodeFile file =
                NodeFile.combined(home).with("config.providers.file.class=" + FileConfigProvider.class.getName());
        ReconfigurationRig rig = new ReconfigurationRig(home, file);
        FakePart threads = new FakePart("num.io.threads");
        rig.add(threads);
        rig.seen(StoredValues.NONE);

        rig.change(Scope.NODE, "config.providers=undefined, file", "num.io.threads=${file:" + secrets + ":threads}");

        assertThat(threads.has).containsEntry("num.io.threads", "11");
        assertThat(rig.values.notApplied()).isEmpty();
        assertThat(List.of(
                        "num.io.threads=${undefined:threads}",
                        "config.providers=",
                        "config.providers.file.param.allowed.paths=/"))
                .allMatch(refused ->
                        rig.propose(Scope.NODE, refused).join().error().is(Errors.INVALID_REQUEST));
    }

    @Test
    void resolvesVariablesInDynamicValuesEachTimeTheyAreSet() throws IOException {
        Path secrets = Files.writeString(home.resolve("secrets.properties"), "threads=11");
        NodeFile file = NodeFile.combined(home)
                .with("config.providers=file", "config.providers.file.class=" + FileConfigProvider.class.getName());
        ReconfigurationRig rig = new ReconfigurationRig(home, file);
        FakePart threads = new FakePart("num.io.threads");
        rig.add(threads);
        rig.seen(StoredValues.NONE);
        String assignment = "num.io.threads=${file:" + secrets + ":threads}";

        rig.change(Scope.NODE, assignment);
        Files.writeString(secrets, "threads=12");
        rig.change(Scope.NODE, assignment);
        Files.writeString(secrets, "");
        Outcome refused = rig.propose(Scope.NODE, assignment).join();

        assertThat(threads.has).containsEntry("num.io.threads", "12");
        assertThat(refused.error().message()).startsWith(assignment + " cannot be resolved");
        assertThat(rig.values.stored().node()).isEqualTo(Map.of("num.io.threads", assignment.substring(15)));
        assertThat(rig.journal.entries().get(0).after())
                .isEqualTo(rig.values.stored().node());
    }
}
