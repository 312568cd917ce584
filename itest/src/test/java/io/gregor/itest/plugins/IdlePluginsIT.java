package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.plugins.plain.Edition;
import io.gregor.itest.plugins.plain.KafkaPlugins;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A jar that can do nothing is not live. Owned by the test thread. */
class IdlePluginsIT {
    private final GregorProcess node = SharedNode.borrow();
    private final Path deploy = node.home().resolve("deploy");

    @FiltersRecords(filter_name = "forgotten")
    public static final class Forgotten implements RecordFilter {}

    @Test
    void eachSaysWhyAndAPluginForKafkaIsLiveBeforeASettingNamesIt() throws IOException {
        PluginJar.plain().classes(Forgotten.class).writeTo(deploy.resolve("by-javac.jar"));
        PluginJar.named("com.example.forgot", "1.0.0").classes(Forgotten.class).writeTo(deploy.resolve("forgot.jar"));
        PluginJar.plain().classes(Edition.class).writeTo(deploy.resolve("library.jar"));
        PluginJar.plain().classes(KafkaPlugins.class).writeTo(deploy.resolve("kafka.jar"));

        soon().untilAsserted(() -> assertThat(node.shell("plugin:list").output())
                .containsPattern("waiting .* by-javac.jar .*Forgotten has @FiltersRecords.* not a bundle")
                .containsPattern("waiting .* forgot.jar .*Forgotten has @FiltersRecords.* add @Component")
                .containsPattern("waiting .* library.jar .*it has no component")
                .containsPattern("live .* kafka.jar"));
    }

    @Test
    void noneReplacesAVersionThatWorks() throws IOException {
        VersionPlugin.jar("1.0.0").writeTo(deploy.resolve("version.jar"));
        soon().until(() -> node.shell("plugin:list").output().contains(" live "));

        PluginJar.named(VersionPlugin.NAME, "2.0.0").classes(Forgotten.class).writeTo(deploy.resolve("version.jar"));

        soon().untilAsserted(() ->
                assertThat(node.shell("plugin:list").output()).containsPattern("2.0.0 +broken .*it does nothing"));
        assertThat(VersionPlugin.served(node.port())).isEqualTo("1.0.0");
    }
}
