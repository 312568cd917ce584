package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Requester;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingRemovalsTest {
    @Test
    void aRemovalKeepsWhatEarlierOnesHaveLeft(@TempDir Path home) throws Exception {
        FelixHome node = new FelixHome(home);
        Path deploy = home.resolve("deploy");
        Path own = Files.createDirectory(deploy.resolve("a.jar.1.removed")).resolve("own.txt");
        Files.writeString(own, "own");
        try {
            byte[] first = dropAndRemove(node, 1);
            byte[] second = dropAndRemove(node, 2);

            assertThat(deploy.resolve("a.jar.removed")).hasBinaryContent(first);
            assertThat(deploy.resolve("a.jar.2.removed")).hasBinaryContent(second);
            assertThat(own).hasContent("own");
        } finally {
            node.stop();
        }
    }

    private static byte[] dropAndRemove(FelixHome node, int version) throws Exception {
        node.drop("a.jar", "a", version);
        byte[] content = Files.readAllBytes(node.home.resolve("deploy/a.jar"));
        node.deployment.remove("a", Requester.inShell("ann"), false, new CompletableFuture<>());
        node.settle();
        return content;
    }
}
