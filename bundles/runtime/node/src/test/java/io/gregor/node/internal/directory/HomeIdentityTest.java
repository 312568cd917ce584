package io.gregor.node.internal.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gregor.internal.node.NodeIdentity;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HomeIdentityTest {
    @TempDir
    Path home;

    @TempDir
    Path elsewhere;

    @Test
    void refusesAMissingAndAnEmptyDirectory() throws IOException {
        String clusterId = open().clusterId();
        delete("data");

        assertThat(refusal()).contains("empty or missing", "format -t " + clusterId, "--home " + home);
        assertThat(home.resolve("data")).doesNotExist();
        Files.createDirectories(home.resolve("data/lost+found"));
        assertThat(refusal()).contains("empty or missing");
    }

    @Test
    void refusesAMistypedDirectoryAndNamesThePreviousOne() {
        open();

        assertThat(refusal("log.dirs=dta")).contains("in [" + home.resolve("data") + "]");
    }

    @Test
    void theCommandIsQuotedAndHasNoSecret() {
        open();

        assertThat(refusal("log.dirs=new disk", "ssl.key.password=sesame"))
                .contains("--override 'log.dirs=new disk'")
                .doesNotContain("sesame", "password");
    }

    @Test
    void refusesTheDiskOfAnotherClusterUntilTheHomeForgets() throws IOException {
        String own = open().clusterId();
        String other = open(NodeFile.combined(elsewhere)).clusterId();
        String disk = "log.dirs=" + elsewhere.resolve("data");

        assertThat(refusal(disk)).contains("another cluster", other, "format -t " + own);
        delete(HomeIdentity.FILE_NAME);
        assertThat(open(disk).clusterId()).isEqualTo(other);
    }

    @Test
    void aHomeThatRemembersNothingLearnsFromItsData() throws IOException {
        NodeIdentity identity = open();
        delete(HomeIdentity.FILE_NAME);

        assertThat(open()).isEqualTo(identity);
        assertThat(Files.readAllLines(home.resolve(HomeIdentity.FILE_NAME)))
                .contains(
                        "version=1",
                        "cluster.id=" + identity.clusterId(),
                        "directory." + identity.metadataDirectoryId() + "=data");
    }

    @Test
    void dataMayMove() throws IOException {
        NodeIdentity identity = open();
        Path moved = Files.move(home.resolve("data"), elsewhere.resolve("moved"));

        open("log.dirs=" + moved);

        assertThat(HomeIdentity.read(home))
                .contains(new HomeIdentity(identity.clusterId(), Map.of(moved, identity.metadataDirectoryId())));
    }

    @Test
    void anOfflineDirectoryStaysRememberedAndARemovedOneDoesNot() throws IOException {
        open("log.dirs=a,b,c");
        Files.writeString(home.resolve("b/meta.properties"), "");

        open("log.dirs=a,b");

        assertThat(HomeIdentity.read(home).orElseThrow().directories())
                .containsOnlyKeys(home.resolve("a"), home.resolve("b"));
    }

    @Test
    void refusesToStartWithoutTheMetadataLog() throws IOException {
        open("log.dirs=a,b");

        assertThat(refusal("log.dirs=b")).startsWith("metadata log is missing");
        Files.createFile(home.resolve("a/__cluster_metadata-0/quorum-state"));
        assertThat(refusal("log.dirs=a,b")).startsWith("metadata log is missing");
        delete("a/__cluster_metadata-0");
        assertThat(refusal("log.dirs=a,b")).startsWith("metadata log is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "#comment\ncluster.id=q1", "version=1\n", "\\u12"})
    void theLinesInTheRefusalRestoreMetaProperties(String content) throws IOException {
        NodeIdentity identity = open();
        Path file = Files.writeString(home.resolve("data/meta.properties"), content);

        String refusal = refusal();
        Files.writeString(file, refusal.substring(refusal.indexOf("version=1")).replace(' ', '\n'));

        assertThat(refusal).startsWith("file is damaged: file=" + file).doesNotContain("ZooKeeper");
        assertThat(open()).isEqualTo(identity);
    }

    @Test
    void aDamagedFileIsNoFirstStart() throws IOException {
        Path file = Files.createFile(home.resolve(HomeIdentity.FILE_NAME));

        assertThat(refusal()).contains(file + " is empty", "delete it");
    }

    private String refusal(String... settings) {
        Throwable refused = catchThrowable(() -> open(settings));
        assertThat(refused).isInstanceOf(InvalidSettingsException.class);
        return refused.getMessage();
    }

    private NodeIdentity open(String... settings) {
        return open(NodeFile.combined(home).with(settings));
    }

    private static NodeIdentity open(NodeFile file) {
        return LogDirectories.open(file.read(), file.settings(), config -> Optional.empty());
    }

    private void delete(String name) throws IOException {
        Utils.delete(home.resolve(name).toFile());
    }
}
