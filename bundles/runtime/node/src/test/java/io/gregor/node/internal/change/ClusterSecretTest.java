package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSecretTest {
    private static final String SECRET = "0123456789abcdef";

    @TempDir
    Path home;

    @Test
    void aShortSecretStopsTheStart() {
        assertThatThrownBy(() -> node("tiny"))
                .hasMessageStartingWith(
                        "gregor.cluster.secret=[hidden] must be a random text of at least 16 characters")
                .hasMessageNotContaining("tiny");
    }

    @Test
    void itIsNotDynamic() {
        assertThat(node(SECRET)
                        .change(Scope.NODE, "gregor.cluster.secret=fedcba9876543210")
                        .error()
                        .message())
                .contains("Cannot update these configs dynamically");
    }

    @ParameterizedTest
    @ValueSource(strings = {"direct", "indirect", "whole"})
    void noDynamicValueResolvesToIt(String name) throws IOException {
        Path file = home.resolve("values.properties");
        Files.write(
                file,
                List.of(
                        "direct=" + SECRET,
                        "indirect=${file:" + file + ":direct}",
                        "whole=gregor.cluster.secret=escaped",
                        "other=harmless"));
        ReconfigurationRig rig = node(SECRET);

        assertThat(rig.change(Scope.NODE, "example.host=${file:" + file + ":other}")
                        .error()
                        .isSuccess())
                .isTrue();
        assertThat(rig.change(Scope.NODE, "example.host=${file:" + file + ":" + name + "}")
                        .error()
                        .message())
                .contains("must not resolve to gregor.cluster.secret")
                .doesNotContain(SECRET);
    }

    private ReconfigurationRig node(String secret) {
        ReconfigurationRig rig = new ReconfigurationRig(
                home,
                NodeFile.combined(home)
                        .with(
                                "gregor.cluster.secret=" + secret,
                                "config.providers=file",
                                "config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider"));
        rig.seen(StoredValues.NONE);
        return rig;
    }
}
