package io.gregor.plugins.internal.cfg;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CfgReferencesTest {
    private static final String ALLOW_LIST = AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY;

    @TempDir
    Path folder;

    @AfterEach
    void allowAll() {
        System.clearProperty(ALLOW_LIST);
    }

    private String resolve(String value) throws IOException, RefusedChangeException {
        Files.writeString(Files.createDirectories(folder.resolve("allowed")).resolve("s"), "key=hunter2");
        Files.writeString(folder.resolve("s"), "key=private");
        Map<String, Object> file = Map.of(
                "config.providers", "file",
                "config.providers.file.class", FileConfigProvider.class.getName(),
                "config.providers.file.param.allowed.paths",
                        folder.resolve("allowed").toString());
        AbstractConfig node = new AbstractConfig(new ConfigDef(), Map.of(), false) {
            @Override
            public Map<String, Object> originals() {
                return file;
            }
        };
        return new CfgReferences(node)
                .resolve("Plugin", Map.of("token", value.formatted(folder)))
                .get("token");
    }

    @Test
    void aReferenceBecomesItsSecretAndAnUnknownProviderStaysText() throws Exception {
        assertThat(resolve("Bearer ${file:%s/allowed/s:key} ${own:x}")).isEqualTo("Bearer hunter2 ${own:x}");
    }

    @Test
    void aMissingKeyAndAPathOutsideTheAllowedPathsAreRefused() {
        assertThatThrownBy(() -> resolve("${file:%s/allowed/s:other}"))
                .hasMessageContaining("key=token of file=Plugin.cfg");
        assertThatThrownBy(() -> resolve("${file:%s/s:key}")).isInstanceOf(RefusedChangeException.class);
    }

    @Test
    void aProviderOfKafkaThatTheNodeLacksIsRefused() {
        assertThatThrownBy(() -> resolve("${env:SEAL}")).hasMessageContaining("provider=env");
    }

    @Test
    void aProviderThatTheAllowListLacksIsRefused() {
        System.setProperty(ALLOW_LIST, "none");

        assertThatThrownBy(() -> resolve("${file:%s/allowed/s:key}")).isInstanceOf(RefusedChangeException.class);
    }
}
