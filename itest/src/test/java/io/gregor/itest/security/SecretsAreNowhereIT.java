package io.gregor.itest.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.NodeJmx;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.AlterConfigsRequest;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Passwords, keys, tokens and plugins' values are used, changed, mistyped and refused through every interface, with the
 * relevant loggers at DEBUG or TRACE. No secret appears in any output. As in Kafka, the metadata log does contain them.
 */
class SecretsAreNowhereIT {
    private static final String MARK = MarkedSecretsNode.MARK;
    private static final String PLAIN = MarkedSecretsNode.PLAIN;
    private static final String FIELDS = MarkedSecretsNode.FIELDS;
    private static final String STORAGE_KEY = "rsm.config.storage.account.key";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String BEARER =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    private static final String JAAS = "listener.name.sasl_plaintext.plain.sasl.jaas.config=";
    private static final String BAD_KEY =
            "-----BEGIN PRIVATE KEY-----\n" + MARK + "+no+key+at+all\n-----END PRIVATE KEY-----";
    private static final ConfigResource ALL_NODES = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource NODE = new ConfigResource(ConfigResource.Type.BROKER, "1");

    /** Invalid settings, each of which is refused for a different reason. */
    private static final List<String> BAD = List.of(
            JAAS + PLAIN + "user_alice=\"" + MARK + "-no-semicolon\"",
            JAAS + PLAIN + "user_alice=\"" + MARK + "-no-quote user_bob=" + MARK + "-bob;",
            JAAS + PLAIN + "user_alice " + MARK + "-no-equals;",
            JAAS + PLAIN.replace("required", MARK) + "user_alice=x;",
            JAAS + "NoSuchModule required password=" + MARK + "-class;",
            JAAS + plain("two") + plain("entries"),
            "listener.name.ssl.ssl.keystore.password=" + MARK + "-wrong",
            "listener.name.ssl.ssl.key.password=" + MARK + "-wrong",
            "listener.name.ssl.ssl.truststore.password=" + MARK + "-wrong",
            "listener.name.sasl_ssl.ssl.keystore.key=" + BAD_KEY,
            "listener.name.sasl_ssl.ssl.keystore.key=" + MARK,
            "listener.name.sasl_ssl.ssl.keystore.certificate.chain=" + MARK,
            "listener.name.sasl_ssl.ssl.truststore.certificates=" + MARK,
            "listener.name.ssl.ssl.keystore.pasword=" + MARK + "-typo",
            "gregor.cluster.key=" + MARK + "-own",
            FIELDS + "=" + MARK + "..refused");

    @TempDir
    private static Path directory;

    private static MarkedSecretsNode node;
    private static NodeOutputs outputs;
    private static String secretsOfStarts = "";
    private static String commands = "";
    private static String routes = "";

    @BeforeAll
    static void useAndMistypeThemAll() throws Exception {
        node = MarkedSecretsNode.start(directory.resolve("node"));
        try (Admin admin = node.admin()) {
            for (String level : List.of(
                    "kafka.request.logger TRACE",
                    "kafka.authorizer.logger TRACE",
                    "gregor.audit TRACE",
                    "io.gregor DEBUG",
                    "org.apache.kafka.common DEBUG",
                    "org.apache.kafka.controller DEBUG")) {
                node.shell("log:level " + level);
            }
            await().atMost(GregorProcess.READY_LIMIT)
                    .until(() -> node.shell("plugin:list").contains("live"));
            outputs = new NodeOutputs(node.home());
            logIn(admin);
            changeByAdmin(admin);
            changeByShell();
            changeAsOldClientsDo();
            MarkedChanges.referToProviders(node, admin);
        }
        MarkedChanges.changeAPluginsKey(node, outputs);
        commands = outputs.commands(List.of(STORAGE_KEY, FIELDS));
        routes = outputs.routes();
        secretsOfStarts = refusedStarts();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String plain(String password) {
        return MarkedSecretsNode.plain(MARK + '-' + password);
    }

    private static void logIn(Admin admin) throws Exception {
        var bob = new UserScramCredentialUpsertion(
                "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), MARK + "-bob");
        assertThat(node.isDone(admin.alterUserScramCredentials(List.of(bob)).all()))
                .isTrue();
        assertThat(canLogIn("PLAIN", PLAIN + login("alice", "alice"))).isTrue();
        assertThat(canLogIn(SecurityProtocol.SASL_SSL, "PLAIN", PLAIN + login("alice", "found")))
                .isTrue();
        assertThat(canLogIn("SCRAM-SHA-256", SCRAM + login("alice", "format"))).isTrue();
        assertThat(canLogIn("SCRAM-SHA-256", SCRAM + login("bob", "bob"))).isTrue();
        assertThat(canLogIn("PLAIN", PLAIN + login("alice", "guessed"))).isFalse();
        assertThat(canLogIn("SCRAM-SHA-256", SCRAM + login("bob", "guessed"))).isFalse();
        assertThat(canLogIn("OAUTHBEARER", BEARER + "unsecuredLoginStringClaim_sub=\"" + MARK + "\";"))
                .isFalse();
        try (Admin alice = Admin.create(
                node.clients(SecurityProtocol.SASL_PLAINTEXT, "SCRAM-SHA-256", SCRAM + login("alice", "format")))) {
            DelegationToken token =
                    alice.createDelegationToken().delegationToken().get();
            node.secret(token.hmacAsBase64String());
            assertThat(node.isDone(alice.describeDelegationToken().delegationTokens()))
                    .isTrue();
            await().until(() ->
                    node.isDone(alice.renewDelegationToken(token.hmac()).expiryTimestamp()));
        }
    }

    private static String login(String user, String password) {
        return "username=\"" + user + "\" password=\"" + MARK + '-' + password + "\";";
    }

    private static boolean canLogIn(String mechanism, String login) throws Exception {
        return canLogIn(SecurityProtocol.SASL_PLAINTEXT, mechanism, login);
    }

    private static boolean canLogIn(SecurityProtocol protocol, String mechanism, String login) throws Exception {
        try (Admin client = Admin.create(node.clients(protocol, mechanism, login))) {
            return node.isDone(client.describeCluster().clusterId());
        }
    }

    private static void changeByAdmin(Admin admin) throws Exception {
        TestKey other = node.key(TestCertificates.server(8));
        assertThat(node.isSet(admin, JAAS + plain("second"))).isTrue();
        assertThat(node.isSet(
                        admin,
                        "listener.name.sasl_ssl.ssl.keystore.key=" + other.keyPem(),
                        "listener.name.sasl_ssl.ssl.keystore.certificate.chain=" + other.chainPem()))
                .isTrue();
        assertThat(node.isSet(admin, "acme.token=" + MARK + "-token")).isTrue();
        for (String bad : BAD) {
            assertThat(node.isSet(admin, bad)).as(bad).isFalse();
        }
        assertThat(node.isSet(admin, "delegation.token.secret.key=" + MARK)).isFalse();
        assertThat(node.isSet(admin, ALL_NODES, "listener.name.ssl.ssl.keystore.password=" + MARK))
                .isFalse();
        assertThat(node.isSet(admin, "listener.name.nosuch.ssl.keystore.password=" + MARK))
                .isFalse();
    }

    private static void changeByShell() {
        for (String bad : BAD) {
            assertThat(node.shell("config:set '" + bad + "'")).as(bad).contains("refused");
        }
        node.shell("listener:set SSL ssl.keystore.password=" + MARK + "-wrong");
        node.shell("listener:set SASL_PLAINTEXT 'plain.sasl.jaas.config=" + PLAIN + "user_alice=\"" + MARK + "\"'");
        node.shell("config:set --cluster ssl.keystore.password=" + MARK);
        assertThat(node.shell("config:set '" + JAAS + plain("third") + "'")).contains("applied");
        node.shell("change:undo");
        node.shell("config:set acme.password=" + MARK + "-shell");
        node.shell("config:unset acme.password");
    }

    private static void changeAsOldClientsDo() throws IOException {
        try (RawClient client = RawClient.connect(node.port(SecurityProtocol.PLAINTEXT))) {
            int id = 1;
            for (String value : List.of(PLAIN + "user_alice=\"" + MARK + "\"", plain("fourth"))) {
                var entry = new AlterConfigsRequest.ConfigEntry(JAAS.substring(0, JAAS.length() - 1), value);
                var changes = Map.of(NODE, new AlterConfigsRequest.Config(List.of(entry)));
                node.responses()
                        .add(client.call(new AlterConfigsRequest.Builder(changes, false).build((short) 2), id++)
                                .toString());
            }
        }
    }

    /** The console output and logs of nodes that refuse to start. */
    private static String refusedStarts() throws IOException {
        List<GregorProcess> starts = new ArrayList<>();
        List<String> bad = List.of(BAD.get(0), BAD.get(6), BAD.get(9));
        for (String override : bad) {
            int port = GregorProcess.freePort();
            int controllerPort = GregorProcess.freePort();
            starts.add(GregorProcess.launch(
                    node.file().toString(),
                    directory.resolve("refused-" + starts.size()),
                    port,
                    controllerPort,
                    "listeners=" + MarkedSecretsNode.listenersOfAnother(port, controllerPort),
                    override));
        }
        StringBuilder said = new StringBuilder();
        for (GregorProcess start : starts) {
            assertThat(start.awaitExit()).as(start.consoleText()).isOne();
            assertThat(start.consoleText()).contains("gregor: ");
            said.append(start.consoleText()).append(filesBelow(start.home().resolve("logs")));
        }
        said.append(GregorProcess.gregor(
                        directory, "start", node.file().toString(), "--override", "ssl.key.password:" + MARK)
                .output());
        Path mistyped = Files.writeString(
                directory.resolve("mistyped.properties"),
                Files.readString(node.file()) + "ssl.key.pasword=" + MARK + "-check\n");
        said.append(GregorProcess.gregor(directory, "check", mistyped.toString(), "--home", directory.toString())
                .output());
        return said.toString();
    }

    private static String filesBelow(Path folder) throws IOException {
        StringBuilder all = new StringBuilder();
        NodeOutputs.files(folder, List.of(), (file, text) -> all.append(file + "\n" + text));
        return all.toString();
    }

    @Test
    void inTheWholeHome() throws IOException {
        List<String> names = new ArrayList<>();
        NodeOutputs.files(node.home(), node.secretFiles(), (file, text) -> {
            names.add(file.getFileName().toString());
            assertThat(Stream.of(node.secrets()).filter(text::contains))
                    .as("%s", file)
                    .isEmpty();
        });

        assertThat(names).contains("changes.jsonl", "changes.key", "server.log", "meta.properties");
    }

    @Test
    void onTheConsole() {
        assertHasNone(node.process().consoleText(), "ready");
    }

    @Test
    void inTheLogs() throws IOException {
        assertHasNone(
                filesBelow(node.home().resolve("logs")),
                "server.log",
                "kafka-request.log",
                "kafka-authorizer.log",
                "gregor-audit.log",
                "IncrementalAlterConfigs",
                "ScramCredential");
    }

    @Test
    void inTheJournal() throws IOException {
        assertHasNone(
                Files.readString(node.home().resolve("changes.jsonl")) + node.shell("change:list"),
                "[hidden]",
                "refused");
    }

    @Test
    void inTheShell() {
        assertHasNone(
                commands,
                "$ certificate:reload",
                "$ node:show -o json",
                "$ config:show acme.endpoint",
                "$ config:show listener.name.sasl_ssl.ssl.keystore.key",
                "$ change:show",
                "component.name",
                "[hidden]",
                "SASL_SSL");
    }

    @Test
    void inTheRoutesAndMetrics() {
        assertHasNone(routes, "$ /api/change/list", STORAGE_KEY, "[hidden]", "# TYPE ");
    }

    @Test
    void onlyTheNodesOwnUserSeesPluginsValuesAndOnlyOnRequest() throws Exception {
        String revealed = node.process().shell("config:show --reveal").output();

        assertThat(Pattern.compile("\\S*" + MARK + "\\S*")
                        .matcher(revealed)
                        .results()
                        .map(MatchResult::group))
                .containsExactlyInAnyOrder(MARK + "-acme", MARK + "-token", MARK + "-storage", MARK + "-console");
        assertThat(revealed).doesNotContain(TestKey.PASSWORD);
        assertThat(node.process().shell("config:show " + STORAGE_KEY).output()).contains(MARK + "-storage");
        assertHasNone(node.process().shell("config:show rsm.config.").output(), STORAGE_KEY);
        assertThat(node.process().shell("shell:suggest -- config:show --rev").output())
                .contains("--reveal");
        assertHasNone(outputs.get("/api/config/show", "--reveal"), "unknown option=--reveal");
    }

    @Test
    void inResponsesAndRefusals() {
        assertHasNone(String.join("\n", node.responses()), "does not open", "Authentication failed");
    }

    @Test
    void inDescribeConfigs() throws Exception {
        try (Admin admin = node.admin()) {
            Map<ConfigResource, Config> described = admin.describeConfigs(
                            List.of(NODE, ALL_NODES),
                            new DescribeConfigsOptions().includeSynonyms(true).includeDocumentation(true))
                    .all()
                    .get();
            Map<String, ConfigEntry> entries = new LinkedHashMap<>();
            described.get(NODE).entries().forEach(entry -> entries.put(entry.name(), entry));

            assertThat(entries.get("acme.password").isSensitive()).isTrue();
            assertThat(entries.get("acme.endpoint").isSensitive()).isTrue();
            assertHasNone(
                    entries.values().stream()
                                    .map(entry -> entry + " " + entry.value() + " " + entry.documentation() + "\n"
                                            + entry.synonyms().stream()
                                                    .map(one -> one + " " + one.value())
                                                    .toList())
                                    .toList()
                            + described.get(ALL_NODES).toString(),
                    JAAS.substring(0, JAAS.length() - 1));
        }
    }

    @Test
    void inJmxAndThreads() throws Exception {
        try (NodeJmx jmx = NodeJmx.attach(node.process())) {
            assertHasNone(
                    jmx.everything("io.gregor*:*") + jmx.everything("kafka.*:*") + jmx.threads(""),
                    "kafka.network",
                    "data-plane-kafka-network-thread");
        }
    }

    @Test
    void inRefusedStarts() {
        assertHasNone(
                secretsOfStarts,
                "[hidden]",
                "does not open",
                "--override ssl.key.password",
                "ssl.key.pasword=[hidden]");
    }

    private static void assertHasNone(String text, String... expected) {
        assertThat(text).contains(expected);
        assertThat(text.lines()
                        .filter(line -> Stream.of(node.secrets()).anyMatch(line::contains))
                        .toList())
                .isEmpty();
    }
}
