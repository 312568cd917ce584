package io.gregor.itest.console;

import static org.apache.kafka.common.security.auth.SecurityProtocol.SASL_PLAINTEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.console.ConsoleClient.Reply;
import io.gregor.itest.security.SecuredNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes of who may log in, through the Admin API and the console. On the cluster, bob has ALTER_CONFIGS, and alice has
 * ALTER too.
 */
class LoginSettingsIT {
    private static final String NODE = "1";
    private static final String ALL_NODES = "";
    private static final String JAAS = "listener.name.sasl_ssl.plain.sasl.jaas.config";
    private static final String NEEDS_ALTER = "needs ALTER on the cluster";

    private static SecuredNode node;
    private static Admin alice;
    private static Admin bob;
    private static ConsoleClient stranger;
    private static Path keyStore;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        stranger = new ConsoleClient(GregorProcess.freePort());
        node = SecuredNode.startWithAuthorizer(home, "gregor.http.listeners=http://127.0.0.1:" + stranger.port());
        keyStore = home.resolve("certificates/server.p12");
        try (Admin admin = Admin.create(node.clients())) {
            admin.createAcls(List.of(
                            allow("bob", AclOperation.ALTER_CONFIGS),
                            allow("alice", AclOperation.ALTER_CONFIGS),
                            allow("alice", AclOperation.ALTER)))
                    .all()
                    .get();
        }
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> as("admin").get("/api/config/show").status() == 200);
        alice = Admin.create(node.clients(SASL_PLAINTEXT, "PLAIN", "alice"));
        bob = Admin.create(node.clients(SASL_PLAINTEXT, "PLAIN", "bob"));
    }

    @AfterAll
    static void stop() {
        alice.close();
        bob.close();
        node.close();
    }

    @Test
    void alterConfigsAloneChangesNoLoginAndNoProgram() {
        assertNeedsAlter(NODE, JAAS, plainUsers("admin"));
        assertNeedsAlter(NODE, "listener.name.ssl.ssl.client.auth", "none");
        assertNeedsAlter(NODE, "sasl.kerberos.kinit.cmd", "/bin/true");
        assertNeedsAlter(ALL_NODES, "kafka.metrics.reporters", "com.example.Reporter");
        assertNeedsAlter(
                NODE,
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:PLAINTEXT,CONTROLLER:PLAINTEXT");
    }

    @Test
    void alterConfigsKeepsWhatKafkaGivesIt() throws Exception {
        alter(bob, NODE, "listener.name.ssl.ssl.keystore.location", keyStore.toString());
        alter(bob, ALL_NODES, "max.connections.per.ip", "900");
        int port = GregorProcess.freePort();
        ConsoleClient console = as("bob");

        Reply added = console.change("listener:add", "MORE", "127.0.0.1:" + port, "--protocol=PLAINTEXT");
        Reply removed = console.change("listener:remove", "MORE");

        assertThat(added.status()).as(added.body()).isEqualTo(200);
        assertThat(removed.status()).as(removed.body()).isEqualTo(200);
    }

    @Test
    void theConsoleAsksForAlterByTheSameRuleAlsoForAnUndo() throws Exception {
        String key = "listener.name.sasl_ssl.ssl.client.auth";
        ConsoleClient withAlter = as("alice");
        ConsoleClient without = as("bob");
        assertThat(withAlter.change("config:set", key + "=requested").status()).isEqualTo(200);

        for (Reply reply : List.of(
                without.change("config:set", key + "=none", "--dry-run"),
                without.change("config:unset", key),
                without.change("listener:set", "SASL_SSL", "ssl.client.auth=none"),
                without.change("listener:remove", "SSL"),
                without.change("change:undo"))) {
            assertThat(reply.status()).as(reply.body()).isEqualTo(403);
            assertThat(reply.body()).contains(NEEDS_ALTER);
        }
        assertNeedsAlter(NODE, key, null);

        assertThat(withAlter.change("change:undo").status()).isEqualTo(200);
    }

    @Test
    void theConsoleKeepsProgramsAndLoginModulesForItsOwnerAlsoInAnUndo() throws Exception {
        alter(alice, NODE, "sasl.kerberos.kinit.cmd", "/bin/false");
        ConsoleClient superUser = as("admin");

        for (Reply reply : List.of(
                superUser.change("config:set", "sasl.kerberos.kinit.cmd=/bin/true", "--dry-run"),
                superUser.change("config:set", JAAS + "=" + plainUsers("admin")),
                superUser.change("change:undo"))) {
            assertThat(reply.status()).as(reply.body()).isEqualTo(403);
            assertThat(reply.body()).contains("the node's own user");
        }
    }

    @Test
    void aSessionThatWasNotUsedWhileItsPasswordWasGoneStaysEnded() throws Exception {
        alter(alice, NODE, JAAS, plainUsers("carol", "dave"));
        ConsoleClient carol = stranger.loggedIn(Map.of("user", "carol", "password", "marker"));
        ConsoleClient dave = stranger.loggedIn(Map.of("user", "dave", "password", "marker"));

        alter(alice, NODE, JAAS, plainUsers("dave"));
        alter(alice, NODE, JAAS, plainUsers("carol", "dave"));

        assertThat(carol.get("/api/session").status()).isEqualTo(401);
        assertThat(dave.get("/api/session").status()).isEqualTo(200);
    }

    @Test
    void theRootOfTheHttpPortLeadsToTheConsole() throws IOException {
        assertThat(stranger.get("/").head()).contains(" 302 ", "location: /console/");
        assertThat(stranger.get("/console/").status()).isEqualTo(200);
    }

    private static void assertNeedsAlter(String resource, String key, String value) {
        assertThatThrownBy(() -> alter(bob, resource, key, value))
                .cause()
                .isInstanceOf(ClusterAuthorizationException.class)
                .hasMessageContainingAll(key, NEEDS_ALTER);
    }

    /** Null deletes the key. */
    private static void alter(Admin admin, String resource, String key, String value) throws Exception {
        AlterConfigOp change =
                new AlterConfigOp(new ConfigEntry(key, value), value == null ? OpType.DELETE : OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, resource), List.of(change)))
                .all()
                .get();
    }

    private static String plainUsers(String... names) {
        List<String> words =
                new ArrayList<>(List.of("org.apache.kafka.common.security.plain.PlainLoginModule required"));
        List.of(names).forEach(name -> words.add("user_" + name + "=\"marker\""));
        return String.join(" ", words) + ";";
    }

    private static ConsoleClient as(String user) throws IOException {
        return stranger.loggedIn(Map.of("user", user, "password", SecuredNode.USERS.get(user)));
    }

    private static AclBinding allow(String user, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW));
    }
}
