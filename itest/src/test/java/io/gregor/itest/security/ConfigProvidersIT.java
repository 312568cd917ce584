package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.ShellSocket;
import io.gregor.itest.Thorough;
import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values of config providers are resolved and never shown. An unresolvable one stops the start with one line. */
@Thorough
class ConfigProvidersIT {
    private static final ConfigResource THIS_NODE = new ConfigResource(ConfigResource.Type.BROKER, "1");
    private static final String RACK = "rack-7";

    @TempDir
    private Path home;

    private Path secrets;
    private Path directory;

    @BeforeEach
    void write() throws Exception {
        directory = Files.createDirectories(home.resolve("secrets"));
        secrets = directory.resolve("secrets.properties");
        Files.writeString(secrets, "keystore=" + TestKey.PASSWORD + "\nrack=" + RACK + "\nsession=47113\n");
        Files.writeString(directory.resolve("key"), TestKey.PASSWORD);
    }

    @Test
    void aPluginGetsANewSecretWhenItsFileIsSavedAgain() throws Exception {
        try (SecuredNode node = SecuredNode.start(home.resolve("node"), with())) {
            Path deploy = node.process().home().resolve("deploy");
            ShellSocket.call(node.process().home(), "topic:create orders");
            Folders.protect(
                    Files.copy(Path.of("../docs/extend/examples/SizeLimit.java"), deploy.resolve("SizeLimit.java")));

            for (String limit : List.of("1", "2")) {
                Files.writeString(secrets, "limit=" + limit);
                Folders.protect(
                        Files.writeString(deploy.resolve("SizeLimit.cfg"), "max.bytes=${file:" + secrets + ":limit}"));

                Waits.soon()
                        .untilAsserted(
                                () -> assertThat(ShellSocket.call(node.process().home(), "topic:write orders large")
                                                .output())
                                        .contains("the limit is " + limit));
            }

            Files.writeString(secrets, "");
            Files.setLastModifiedTime(deploy.resolve("SizeLimit.cfg"), FileTime.from(Instant.now()));
            Waits.soon()
                    .untilAsserted(
                            () -> assertThat(ShellSocket.call(node.process().home(), "plugin:list")
                                            .output())
                                    .containsPattern("SizeLimit.cfg .*broken .*keeps its previous values"));
        }
    }

    @Test
    void valuesOfFilesAndTheEnvironmentApplyAndAreNotShown() throws Exception {
        try (SecuredNode node = SecuredNode.start(
                        home.resolve("node"),
                        with(
                                "ssl.keystore.password=${file:" + secrets + ":keystore}",
                                "ssl.key.password=${directory:" + directory + ":key}",
                                "broker.rack=${file:" + secrets + ":rack}",
                                "group.consumer.session.timeout.ms=${file:" + secrets + ":session}",
                                "listener.name.ssl.ssl.truststore.location=${env:JAVA_HOME}/lib/security/cacerts",
                                "listener.name.ssl.ssl.truststore.type=JKS",
                                "listener.name.ssl.ssl.truststore.password=changeit"));
                Admin tls = Admin.create(node.clients(SecurityProtocol.SSL))) {
            assertThat(tls.describeCluster().nodes().get())
                    .singleElement()
                    .satisfies(broker -> assertThat(broker.rack()).isEqualTo(RACK));
            Config described =
                    tls.describeConfigs(List.of(THIS_NODE)).all().get().get(THIS_NODE);
            assertThat(List.of("ssl.keystore.password", "ssl.key.password", "broker.rack"))
                    .map(described::get)
                    .allSatisfy(entry -> {
                        assertThat(entry.isSensitive()).isTrue();
                        assertThat(entry.value()).isNull();
                    });
            ConfigResource group = new ConfigResource(ConfigResource.Type.GROUP, "any");
            ConfigEntry inherited =
                    tls.describeConfigs(List.of(group)).all().get().get(group).get("consumer.session.timeout.ms");
            assertThat(inherited.isSensitive()).isTrue();
            assertThat(inherited.value()).isNull();

            tls.incrementalAlterConfigs(Map.of(
                            THIS_NODE,
                            List.of(new AlterConfigOp(
                                    new ConfigEntry(
                                            "listener.name.ssl.ssl.key.password", "${file:" + secrets + ":keystore}"),
                                    AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            assertThat(ShellSocket.call(node.process().home(), "config:show").output())
                    .doesNotContain(TestKey.PASSWORD);
            assertThat(ShellSocket.call(node.process().home(), "change:list").output())
                    .contains("listener.name.ssl.ssl.key.password")
                    .doesNotContain(TestKey.PASSWORD);
            assertThat(node.process().logText() + node.process().consoleText()).doesNotContain(TestKey.PASSWORD);
        }
    }

    @Test
    void unresolvableValueStopsTheStartWithOneLine() {
        String missingFile = "ssl.keystore.password=${file:" + directory + "/none.properties:keystore}";
        String missingKey = "ssl.keystore.password=${file:" + secrets + ":none}";
        String unknownProvider = "broker.rack=${vault:secret/rack:rack}";
        try (GregorProcess first = launch("first", missingFile);
                GregorProcess second = launch("second", missingKey);
                GregorProcess third = launch("third", unknownProvider)) {
            assertRefused(
                    first, missingFile + " cannot be resolved: there must be keystore in " + directory + "/none.prop");
            assertRefused(second, missingKey + " cannot be resolved: there must be none in " + secrets);
            assertRefused(
                    third, unknownProvider + " names no provider of config.providers=", "config.providers.vault.class");
        }
    }

    private GregorProcess launch(String name, String override) {
        return GregorProcess.launch(home.resolve(name), with(override));
    }

    private static void assertRefused(GregorProcess node, String... says) {
        assertThat(node.awaitExit()).isEqualTo(1);
        assertThat(node.consoleText().lines().filter(line -> line.contains(says[0])))
                .as(node.consoleText())
                .singleElement()
                .asString()
                .contains(says);
        assertThat(node.consoleText() + node.logText()).doesNotContain("\tat ").doesNotContain(TestKey.PASSWORD);
    }

    private String[] with(String... overrides) {
        String provider = "org.apache.kafka.common.config.provider.";
        List<String> all = new ArrayList<>(List.of(
                "config.providers=file,env,directory",
                "config.providers.file.class=" + provider + "FileConfigProvider",
                "config.providers.file.param.allowed.paths=" + directory,
                "config.providers.env.class=" + provider + "EnvVarConfigProvider",
                "config.providers.directory.class=" + provider + "DirectoryConfigProvider"));
        all.addAll(List.of(overrides));
        return all.toArray(String[]::new);
    }
}
