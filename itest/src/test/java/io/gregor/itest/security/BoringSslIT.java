package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.Thorough;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.load.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A listener switches to BoringSSL and back while it is in use. {@code -Dgregor.it.ssl.engine} runs the other TLS tests with it. */
class BoringSslIT {
    private static final String BORING = "gregor.ssl.engine=boringssl";
    private static final String KEPT = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final String EXCLUDED = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";
    private static final String ONE_OF_13 = "ssl.cipher.suites=TLS_AES_256_GCM_SHA384";

    @TempDir
    private Path home;

    private static String run(SecuredNode node, int status, String command) {
        Finished reply = node.process().shell(command);
        assertThat(reply.status()).as("%s: %s", command, reply.output()).isEqualTo(status);
        return reply.output();
    }

    private static boolean hasLibrary(SecuredNode node) throws IOException {
        return Files.readString(Path.of("/proc/" + node.process().pid() + "/maps"))
                .contains("netty_tcnative");
    }

    @Test
    @Thorough
    void aListenerSwitchesUnderLoadAndKeepsItsRules() throws Exception {
        try (SecuredNode node = SecuredNode.start(home)) {
            Load.createTopics(node.process());
            int port = node.port(SecurityProtocol.SASL_SSL);
            Map<String, Object> alice = node.clients(SecurityProtocol.SASL_SSL, "PLAIN", "alice");
            try (Load ofJdk = Load.start(port, alice, 6, 2)) {
                ofJdk.awaitBursts(1);
                assertThat(!Files.exists(Path.of("/proc/self/maps")) || !hasLibrary(node))
                        .as("the library is not loaded yet")
                        .isTrue();
                ofJdk.during("to BoringSSL", () -> run(node, 0, "listener:set SASL_SSL " + BORING));
                assertThat(node.process().logText()).containsPattern("listener=SASL_SSL .* engine=boringssl");
                try (Load ofBoring = Load.start(port, alice, 6, 2)) {
                    ofBoring.during("a reload", () -> run(node, 0, "certificate:reload SASL_SSL"));
                    ofBoring.during(
                            "back to the JDK", () -> run(node, 0, "listener:set SASL_SSL gregor.ssl.engine=jdk"));
                    ofBoring.finish();
                }
                ofJdk.finish();
            }
            assertRefusedInEitherOrder(node);
            assertThat(run(node, 0, "listener:set SASL_PLAINTEXT " + BORING)).contains("does not encrypt");
            assertAdminClientsSeeTheEngine(node);
            assertSuitesAndCertificatesAreEnforced(node);
            assertThat(node.process().loggedErrors()).isEmpty();
        }
    }

    private static void assertRefusedInEitherOrder(SecuredNode node) {
        run(node, 0, "listener:set SASL_SSL " + ONE_OF_13);
        assertThat(run(node, 1, "listener:set SASL_SSL " + BORING)).contains("allow all three or none");
        run(node, 0, "listener:set SSL " + BORING);
        assertThat(run(node, 1, "listener:set SSL " + ONE_OF_13)).contains("allow all three or none");
        assertThat(run(node, 1, "config:set " + ONE_OF_13)).contains("allow all three or none");
        assertThat(run(node, 1, "listener:set SSL gregor.ssl.engine=openssl")).contains("jdk, boringssl");
        assertThat(run(node, 1, "config:set " + BORING)).contains("gregor.ssl.engine");
    }

    private static void assertAdminClientsSeeTheEngine(SecuredNode node) {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
        try (Admin admin = Admin.create(node.clients(SecurityProtocol.SSL))) {
            assertThat(admin.describeConfigs(List.of(broker)).values().get(broker))
                    .succeedsWithin(Waits.LIMIT)
                    .extracting(config ->
                            config.get("listener.name.ssl.gregor.ssl.engine").value())
                    .isEqualTo("boringssl");
        }
    }

    private static void assertSuitesAndCertificatesAreEnforced(SecuredNode node) throws Exception {
        run(node, 0, "listener:set SSL ssl.cipher.suites=" + KEPT);
        assertThat(handshake(node, KEPT)).isEqualTo(KEPT);
        assertThatThrownBy(() -> handshake(node, EXCLUDED)).isInstanceOf(SSLException.class);
        assertThatThrownBy(() -> handshake(node, "TLS_AES_128_GCM_SHA256")).isInstanceOf(SSLException.class);

        run(node, 0, "config:unset listener.name.ssl.ssl.cipher.suites");
        assertThat(run(node, 0, "listener:set SSL ssl.client.auth=required")).contains("RSA-PSS is rejected");
        try (Admin known = Admin.create(node.clients(TestCertificates.client("jane")));
                Admin unknown = Admin.create(node.clients(SecurityProtocol.SSL));
                Admin foreign = Admin.create(node.clients(TestCertificates.clientOfOtherAuthority("jane")));
                Admin expired = Admin.create(node.clients(TestCertificates.expiredClient("jane")))) {
            assertThat(known.listTopics().names()).succeedsWithin(Waits.LIMIT);
            assertThat(run(node, 0, "connection:list listener=SSL")).contains("User:CN=jane");
            assertThatThrownBy(() -> unknown.listTopics().names().get())
                    .hasCauseInstanceOf(SslAuthenticationException.class);
            assertThatThrownBy(() -> foreign.listTopics().names().get())
                    .hasCauseInstanceOf(SslAuthenticationException.class);
            assertThatThrownBy(() -> expired.listTopics().names().get())
                    .hasCauseInstanceOf(SslAuthenticationException.class);
            Waits.soon()
                    .untilAsserted(() -> assertThat(node.process().logText()).contains("validity check failed"));
        }
    }

    private static String handshake(SecuredNode node, String suite) throws IOException {
        try (SSLSocket socket = (SSLSocket) TestStores.trusting(TestCertificates.authority())
                .getSocketFactory()
                .createSocket("127.0.0.1", node.port(SecurityProtocol.SSL))) {
            socket.setEnabledCipherSuites(new String[] {suite});
            socket.startHandshake();
            return socket.getSession().getCipherSuite();
        }
    }

    @Test
    @LongRun(property = LongRun.VARIANTS)
    void withoutTheLibraryAChangeIsRefusedAndAStartUsesTheJdk() throws Exception {
        String noFolder = "-Dio.netty.native.workdir=" + Files.createFile(home.resolve("file"));
        try (SecuredNode node = SecuredNode.start(home, noFolder, "listener.name.ssl." + BORING)) {
            assertThat(handshake(node, KEPT)).isEqualTo(KEPT);
            assertThat(node.process().shell("node:status").output())
                    .contains("TLS uses the JDK's engine: listener.name.ssl." + BORING);
            assertThat(run(node, 1, "listener:set SASL_SSL " + BORING)).contains("the library does not load");
            run(node, 0, "listener:set SSL ssl.client.auth=none");
        }
    }

    @Test
    @LongRun(property = "gregor.it.listeners.back", inGroup = "")
    void aNodeWithTheKeyGoesBackToAnEarlierRelease() throws Exception {
        try (SecuredNode node = SecuredNode.start(home, "listener.name.sasl_ssl." + BORING)) {
            GregorProcess process = node.process();
            run(node, 0, "listener:set SSL " + BORING);
            process.stop();

            process.launchFrom(Path.of(System.getProperty("gregor.it.listeners.back")));
            process.awaitReady();

            assertThat(handshake(node, KEPT)).isEqualTo(KEPT);
            assertThat(new TlsProbe(node.port(SecurityProtocol.SASL_SSL), TestCertificates.server())
                            .logsIn("alice", "alice-secret"))
                    .isTrue();
        }
    }
}
