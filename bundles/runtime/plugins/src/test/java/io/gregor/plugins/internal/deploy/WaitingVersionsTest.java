package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.shared.properties.DeployFolder;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;

/** Version 1 of a filter serves, and later versions lack something. */
class WaitingVersionsTest {
    private static final String FIRST = "filter 1.0.0 LIVE";
    private static final String SECOND_WAITS =
            "filter 2.0.0 WAITING component=Filter waits for its configuration, pid=rules; put rules.cfg into deploy/";

    private FelixHome node;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        node = new FelixHome(home);
        node.drop("filter-1.jar", "filter", 1);
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @ParameterizedTest
    @ValueSource(strings = {"filter-1.jar", "filter-2.jar"})
    void aVersionTakesOverOnlyWithItsConfigurationHoweverLateThatIs(String file) throws Exception {
        node.drop(file, "filter", 2, "Needs: rules");
        for (int run = 0; run < 3; run++) {
            assertThat(node.rows()).containsExactly(SECOND_WAITS, FIRST);
            node.time.sleep(BundleSwitch.READY_LIMIT_MS);
            node.settle();
            assertThat(node.rows()).containsExactly(SECOND_WAITS, FIRST);
            node.restart();
        }
        node.handOver();

        node.present.add("rules");
        node.settle();

        assertThat(node.rows()).contains("filter 2.0.0 LIVE").doesNotContain(FIRST);
        assertThat(node.home.resolve(DeployFolder.RETAINED_SERVING)).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"filter-1.jar, Needs: service", "filter-2.jar, Needs: service", "filter-1.jar, Import-Package: absent"})
    void aRefusedVersionDoesNotTakeOverAtTheNextStart(String file, String header) throws Exception {
        node.drop(file, "filter", 2, header);
        node.time.sleep(BundleSwitch.READY_LIMIT_MS);

        node.restart();
        assertThat(node.rows()).hasSize(2).contains(FIRST);
        node.restart();
        assertThat(node.rows()).hasSize(2).contains(FIRST);
    }

    @Test
    void eitherVersionCanBeDeletedMeanwhile() throws Exception {
        node.drop("filter-2.jar", "filter", 2, "Needs: rules");
        Bundle waiting = node.deployment.shown().get(0).bundle();
        node.delete("filter-2.jar");
        assertThat(waiting.getState()).isEqualTo(Bundle.UNINSTALLED);
        assertThat(node.rows()).containsExactly(FIRST);

        node.drop("filter-2.jar", "filter", 2, "Needs: rules");
        node.delete("filter-1.jar");
        assertThat(node.rows()).containsExactly(SECOND_WAITS);
    }

    @Test
    void aLaterVersionEndsTheWait() throws Exception {
        node.drop("filter-2.jar", "filter", 2, "Needs: rules");
        node.drop("filter-3.jar", "filter", 3);
        assertThat(node.rows()).containsExactly("filter 3.0.0 LIVE", "filter 2.0.0 BEHIND", "filter 1.0.0 BEHIND");

        node.delete("filter-3.jar");

        assertThat(node.rows()).containsExactly(SECOND_WAITS, FIRST);
    }

    @Test
    void aVersionThatLosesItsConfigurationIsNotLiveNorIsItsSuccessor() throws Exception {
        node.present.add("rules");
        node.drop("filter-1.jar", "filter", 2, "Needs: rules");
        node.present.clear();
        node.settle();
        assertThat(node.rows()).containsExactly(SECOND_WAITS);

        node.drop("filter-1.jar", "filter", 3, "Needs: rules");

        assertThat(node.rows()).containsExactly(SECOND_WAITS.replace("2.0.0", "3.0.0"));
    }

    @Test
    void aComponentOfAnotherRoleWaitsForNothing() throws Exception {
        node.drop("filter-1.jar", "filter", 2, "Needs: io.gregor.controller");

        assertThat(node.rows()).containsExactly("filter 2.0.0 LIVE");
    }

    @Test
    void aDisabledComponentIsNamed() {
        node.areComponentsEnabled = false;
        node.settle();

        assertThat(node.rows())
                .containsExactly(
                        "filter 1.0.0 WAITING it does nothing: component=Filter is disabled; run scr:enable Filter");
    }
}
