package io.gregor.itest.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestStores;
import io.gregor.testkit.RawClient;
import java.nio.file.Path;
import java.util.List;

/** Moves the controllers' listener between plain text and TLS. The files keep plain text, so each restart tests what a node remembers. */
final class QuorumProtocols implements Subject {
    private final Site site;
    private final String stores;
    private boolean isPlain = true;

    QuorumProtocols(Site site, Path folder) {
        this.site = site;
        this.stores = " ssl.keystore.location=" + TestCertificates.server().pem(folder.resolve("controller.pem"))
                + " ssl.truststore.type=PEM ssl.truststore.location="
                + TestStores.write(
                        folder.resolve("controller-trust.pem"), TestStores.pem(TestCertificates.authority()));
    }

    @Override
    public List<Step> steps() {
        return List.of(
                Step.command(
                        "move the controllers' protocol",
                        40,
                        node -> move(node, "none", site.down().isEmpty())),
                Step.command("move the controllers to principals without rights", 10, node -> {
                    if (isPlain) {
                        move(node, "required", false);
                    }
                }));
    }

    private void move(Node node, String clientAuth, boolean isAccepted) {
        Finished result = node.shell("listener:set CONTROLLER --cluster protocol=" + (isPlain ? "SSL" : "PLAINTEXT")
                + " ssl.client.auth=" + clientAuth + stores);
        assertThat(result.status() == 0).as(result.output()).isEqualTo(isAccepted);
        isPlain ^= isAccepted;
    }

    @Override
    public void checkAtOnce(Node node) {
        assertThat(RawClient.responds(site.ports().controller(node.id())))
                .as("whether the controller of %s serves plain text", node)
                .isEqualTo(isPlain);
    }

    @Override
    public void check(Node node) {
        checkAtOnce(node);
        assertThat(node.ask("node:status").output()).doesNotContain("still open");
    }
}
