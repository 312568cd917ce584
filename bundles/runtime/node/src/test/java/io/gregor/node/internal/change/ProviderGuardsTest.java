package io.gregor.node.internal.change;

import static org.apache.kafka.common.config.AbstractConfig.AUTOMATIC_CONFIG_PROVIDERS_PROPERTY;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.provider.EnvVarConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The right to change settings does not amount to reading what config providers can. */
class ProviderGuardsTest {
    private static final String FILE = FileConfigProvider.class.getName();
    private static final String THREADS = "num.io.threads";
    private static final String ADVERTISED = "advertised.listeners";

    @TempDir
    Path home;

    private final FakePart part = new FakePart(THREADS, ADVERTISED, "log.retention.hours", "log.local.retention.ms");
    private Path values;

    @BeforeEach
    void write() throws IOException {
        values = Files.writeString(home.resolve("values"), "threads=11\nhost=marker.example\npin=731\n");
    }

    @AfterEach
    void allowAll() {
        System.clearProperty(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "", "org.apache.kafka.common.config.provider.EnvVarConfigProvider"})
    void onlyTheFileUsesAProviderThatTheAllowListLacks(String allowed) {
        System.setProperty(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY, allowed);
        ReconfigurationRig rig = started(Map.of());

        for (String refused : new String[] {
            THREADS + "=" + reference("threads"), "shop.key=a" + reference("host"), "config.providers=file"
        }) {
            assertThat(refusal(rig, refused)).contains(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY, "lacks " + FILE);
        }
        assertThat(rig.change(Scope.NODE, THREADS + "=9").error().isSuccess()).isTrue();
        assertThat(rig.values.current().values().getInt("background.threads")).isEqualTo(11);
    }

    @Test
    void aProviderOfTheAllowListIsUsed() {
        System.setProperty(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY, EnvVarConfigProvider.class.getName() + ", " + FILE);

        started(Map.of()).change(Scope.NODE, THREADS + "=" + reference("threads"));

        assertThat(part.has).containsEntry(THREADS, "11");
    }

    @Test
    void theAllowListHoldsForAValueThatArrivesUnprepared() {
        System.setProperty(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY, "none");

        ReconfigurationRig rig = started(Map.of(THREADS, reference("threads")));

        assertThat(rig.values.notApplied().get(THREADS)).contains(AUTOMATIC_CONFIG_PROVIDERS_PROPERTY);
        assertThat(part.has).isEmpty();
    }

    @Test
    void aStoredReferenceInAnAddressStaysAndANewOneIsRefused() {
        String stored = "PLAINTEXT://" + reference("host") + ":9092";
        ReconfigurationRig rig = started(Map.of(ADVERTISED, stored));

        assertThat(part.has.get(ADVERTISED)).asString().contains("marker.example");
        assertThat(rig.change(Scope.NODE, ADVERTISED + "=" + stored, THREADS + "=9")
                        .error()
                        .isSuccess())
                .isTrue();
        assertThat(refusal(rig, ADVERTISED + "=PLAINTEXT://" + reference("pin") + ".example:9092"))
                .contains("must not refer to a config provider");
    }

    @Test
    void noRefusalQuotesAProvidedNumber() {
        part.refusing(THREADS, 731);
        ReconfigurationRig rig = started(Map.of());

        assertThat(refusal(rig, THREADS + "=" + reference("pin")))
                .contains("the reason may quote", "in place of the reference", "without --cluster")
                .doesNotContain("731");
        assertThat(refusal(rig, "log.retention.hours=" + reference("pin"), "log.local.retention.ms=9999999999"))
                .contains("log.retention.ms=[hidden]");
    }

    private static String refusal(ReconfigurationRig rig, String... assignments) {
        assertThat(rig.propose(Scope.NODE, assignments)).isDone();
        return rig.journal.entries().get(0).result();
    }

    private String reference(String name) {
        return "${file:" + values + ":" + name + "}";
    }

    private ReconfigurationRig started(Map<String, String> stored) {
        ReconfigurationRig rig = new ReconfigurationRig(
                home,
                NodeFile.combined(home)
                        .with(
                                "config.providers=file",
                                "config.providers.file.class=" + FILE,
                                "background.threads=" + reference("threads")));
        rig.add(part);
        rig.seen(new StoredValues(Map.of(), stored));
        return rig;
    }
}
