package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.switching.Imports;
import io.gregor.shared.properties.DeployFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;

/** A filter imports version 1 of a library. */
class LibrariesTest {
    private static final String STAYS = "it stays while plugins=filter import it; replace or remove those";

    private FelixHome node;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        node = new FelixHome(home);
        library("text-1.jar", 1);
        filter("filter-1.jar", 1, "[1,2)");
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @ParameterizedTest
    @CsvSource({"text-2.jar, BEHIND", "text-1.jar, LEAVING"})
    void aReplacedVersionStaysAlsoAfterRestarts(String file, String state) throws Exception {
        library(file, 2);
        node.handOver();

        for (int run = 0; run < 3; run++) {
            assertThat(node.rows())
                    .containsExactly("filter 1.0.0 LIVE", "text 2.0.0 LIVE", "text 1.0.0 " + state + " " + STAYS);
            assertThat(imported().getState()).isEqualTo(Bundle.ACTIVE);
            node.restart();
        }
    }

    @Test
    void aDeletedVersionLeavesWithItsLastDependent() throws Exception {
        node.delete("text-1.jar");
        node.restart();
        assertThat(node.rows()).containsExactly("filter 1.0.0 LIVE", "text 1.0.0 LEAVING " + STAYS);

        node.delete("filter-1.jar");

        assertThat(node.rows()).isEmpty();
        assertThat(node.home.resolve(DeployFolder.RETAINED_LIBRARIES)).isEmptyDirectory();
    }

    @Test
    void aRemovalNamesTheDependents() {
        assertThat(new RemovalCheck(node.deployment.parts().calls())
                        .ask(node.deployment.shown(), "text", List.of())
                        .text())
                .contains("plugins=filter import it");
        assertThat(remove("text")).isEqualTo("removed: plugin=text 1.0.0 now=none; " + STAYS);
        assertThat(remove("text")).isEqualTo("plugin=text 1.0.0 is removed already: " + STAYS);
    }

    @Test
    void aPluginThatIsRolledBackGetsTheVersionThatIsBehind() throws Exception {
        library("text-2.jar", 2);
        filter("filter-2.jar", 2, "[2,3)");
        assertThat(node.rows()).contains("text 1.0.0 BEHIND");

        node.delete("filter-2.jar");

        assertThat(node.rows()).contains("filter 1.0.0 LIVE", "text 1.0.0 BEHIND " + STAYS);
    }

    @Test
    void aPluginThatAcceptsBothGetsTheLiveVersionEvenIfThatIsLower() throws Exception {
        library("text-2.jar", 2);
        filter("filter-2.jar", 2, "[1,3)");
        node.delete("text-2.jar");
        assertThat(imported().getVersion().getMajor()).isEqualTo(2);

        filter("filter-3.jar", 3, "[1,3)");

        assertThat(imported().getVersion().getMajor()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 3.12.0, 3.14.0",
        "'', 3.15.0, 3.15.0",
        "'', 4.0.0, 3.14.0",
        "';version=\"[3,5)\"', 4.0.0, 4.0.0",
        "';version=\"[3,5)\"', 3.12.0, 3.14.0"
    })
    void aStartMovesAnImporterOnlyToALaterVersionThatIsCompatible(String range, String live, String expected)
            throws Exception {
        lang("3.14.0");
        node.drop("text-1.jar", "text", 1, "Export-Package: text;version=1", "Import-Package: lang" + range);
        filter("filter-1.jar", 2, "[1,2)");
        lang(live);

        for (int run = 0; run < 2; run++) {
            node.restart();
            assertThat(importsOf("text")).containsExactly("lang " + expected);
        }
    }

    @Test
    void aStartKeepsEachImporterAtItsOwnVersion() throws Exception {
        lang("3.14.0");
        node.drop("early.jar", "early", 1, "Import-Package: lang");
        node.drop("moved.jar", "moved", 1, "Import-Package: lang");
        lang("3.12.0");
        node.drop("moved.jar", "moved", 1, "Import-Package: lang");

        node.restart();

        assertThat(importsOf("early")).containsExactly("lang 3.14.0");
        assertThat(importsOf("moved")).containsExactly("lang 3.12.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DynamicImport-Package: lang", "Import-Package: lang;resolution:=optional"})
    void aDeletedVersionComesBackForAnImportThatIsNotMandatory(String header) throws Exception {
        lang("3.14.0");
        node.drop("filter-1.jar", "filter", 2, header);
        node.deployment.serving("filter").bundle().getResource("lang/Range.class");
        node.delete("lang-3.14.0.jar");

        node.restart();
        node.settle();

        assertThat(importsOf("filter")).containsExactly("lang 3.14.0");
        assertThat(imported().getState()).isEqualTo(Bundle.ACTIVE);
    }

    @Test
    void aRemovedPluginLeavesOnlyItsClassesAndThoseOfItsLibraries() throws Exception {
        node.drop("rules.jar", "rules", 1, "Export-Package: rules", "Import-Package: io.gregor.api,text");
        node.drop("filter-1.jar", "filter", 2, "Import-Package: rules");
        Bundle rules = node.deployment.serving("rules").bundle();
        node.delete("text-1.jar");
        node.delete("rules.jar");
        assertThat(rules.getState()).isEqualTo(Bundle.RESOLVED);

        node.restart();

        assertThat(node.rows()).contains("filter 2.0.0 LIVE");
        assertThat(imported().getSymbolicName()).isEqualTo("rules");
        assertThat(imported().getState()).isEqualTo(Bundle.RESOLVED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Import-Package: javax.security.sasl", "DynamicImport-Package: *"})
    void aLibraryThatUsesNothingOfTheNodeKeepsRunning(String header) throws Exception {
        node.drop("driver.jar", "driver", 1, "Export-Package: driver", header);
        node.drop("filter-1.jar", "filter", 2, "Import-Package: driver");

        node.delete("driver.jar");
        assertThat(imported().getState()).isEqualTo(Bundle.ACTIVE);
        node.restart();
        assertThat(imported().getState()).isEqualTo(Bundle.ACTIVE);
    }

    @Test
    void aRemovedPluginThatHasFoundTheApiByAWildcardIsStopped() throws Exception {
        node.drop("rules.jar", "rules", 1, "Export-Package: rules", "DynamicImport-Package: *");
        node.drop("filter-1.jar", "filter", 2, "Import-Package: rules");
        imported().getResource("io/gregor/api/RequestHandler.class");

        node.delete("rules.jar");

        assertThat(imported().getState()).isEqualTo(Bundle.RESOLVED);
    }

    @Test
    void aPluginThatComesTogetherWithItsLibraryGetsTheNewOneInEitherOrder() throws Exception {
        Path library = rewrite("text-1.jar");
        Object changed = Files.getAttribute(library, "unix:ctime");
        while (Files.getAttribute(rewrite("filter-1.jar"), "unix:ctime").equals(changed)) {
            Thread.onSpinWait(); // until the clock of the file system has moved
        }

        node.deployment.changed(library.resolveSibling("filter-1.jar"));
        node.deployment.changed(library);
        node.settle();

        assertThat(node.rows()).containsExactly("filter 1.0.0 LIVE", "text 1.0.0 LIVE");
    }

    @Test
    void aCopyThatOthersCanChangeIsRefusedButNotLost() throws Exception {
        node.delete("text-1.jar");
        Path copy = node.home.resolve(DeployFolder.RETAINED_LIBRARIES).resolve("text-1.0.0.jar");
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-rw-rw-"));

        node.restart();
        node.settle();

        assertThat(node.rows()).singleElement().asString().startsWith("filter 1.0.0 BROKEN package missing");
        assertThat(copy).exists();
    }

    @Test
    void bundlesThatNeedEachOtherComeAndLeaveTogether() throws Exception {
        node.drop("user.jar", "user", 1, "Import-Package: api");
        node.drop("simple.jar", "simple", 1, "Export-Package: binding", "Require-Bundle: api");
        node.drop("api.jar", "api", 1, "Export-Package: api", "Import-Package: binding");
        assertThat(node.rows()).contains("api 1.0.0 LIVE", "simple 1.0.0 LIVE", "user 1.0.0 LIVE");

        for (String file : List.of("api.jar", "simple.jar", "user.jar")) {
            node.delete(file);
        }

        assertThat(node.rows()).containsExactly("filter 1.0.0 LIVE", "text 1.0.0 LIVE");
    }

    @Test
    void aConflictWithTheNodesOwnCopyOfALibraryNamesTheJars() throws Exception {
        node.drop("json.jar", "json", 2, "Export-Package: json;version=2");
        node.drop("module.jar", "module", 2, "Export-Package: module;uses:=json", "Import-Package: json;version=2");

        node.drop("user.jar", "user", 1, "Import-Package: io.gregor.api,json,module");

        assertThat(node.rows())
                .filteredOn(row -> row.startsWith("user"))
                .singleElement()
                .asString()
                .contains("BROKEN", "remove json.jar from deploy/", "replace module.jar", "json 1.0.0");
    }

    private String remove(String name) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        node.deployment.remove(name, Requester.inShell("me"), false, outcome);
        node.settle();
        return outcome.getNow(null).text();
    }

    private Bundle imported() {
        return Imports.librariesOf(List.of(node.deployment.serving("filter").bundle()))
                .iterator()
                .next();
    }

    private List<String> importsOf(String plugin) {
        return Imports.librariesOf(List.of(node.deployment.serving(plugin).bundle())).stream()
                .map(one -> one.getSymbolicName() + " " + one.getVersion())
                .toList();
    }

    private void lang(String version) throws IOException {
        node.drop("lang-" + version + ".jar", "lang", version, "Export-Package: lang;version=" + version);
    }

    private Path rewrite(String file) throws IOException {
        Path jar = node.home.resolve("deploy").resolve(file);
        return Files.write(jar, Files.readAllBytes(jar));
    }

    private void library(String file, int version) throws IOException {
        node.drop(file, "text", version, "Export-Package: text;version=" + version);
    }

    private void filter(String file, int version, String range) throws IOException {
        node.drop(file, "filter", version, "Import-Package: text;version=\"" + range + "\"");
    }
}
