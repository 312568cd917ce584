package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Immutable. The TLS, SASL and authorizer settings of nodes and clients. */
final class Security {
    static final String LOAD = "load";
    static final String PLAIN_JAAS = "plain.sasl.jaas.config";
    static final String KEY_STORE = "ssl.keystore.location";
    static final String TRUST_STORE = "ssl.truststore.location";

    /** Off, because the test certificates name localhost. */
    private static final String HOST_CHECK = "ssl.endpoint.identification.algorithm";

    private Security() {}

    static Map<String, String> ofNode(Node node, Listener interBroker, Identity login) {
        Map<String, String> settings = new HashMap<>(ofInterBroker(interBroker, login));
        settings.putAll(engine(Listener.SECURE));
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS;User:red;User:blue;User:CN=localhost");
        settings.put("gregor.cluster.secret", password("the-nodes-of-this-run"));
        settings.put(KEY_STORE, keyStore(node).toString());
        settings.put(TRUST_STORE, trustStore(node).toString());
        settings.put("ssl.keystore.password", TestKey.PASSWORD);
        settings.put("ssl.truststore.password", TestKey.PASSWORD);
        settings.put(HOST_CHECK, "");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put(Listener.SECURE.key("sasl.enabled.mechanisms"), "PLAIN,SCRAM-SHA-256");
        settings.put(Listener.SECURE.key(PLAIN_JAAS), plain(LOAD, LOAD));
        settings.put(
                Listener.SECURE.key("scram-sha-256.sasl.jaas.config"), ScramLoginModule.class.getName() + " required;");
        if (Changes.usesRelay()) {
            settings.put(Listener.SECURE.key("gregor.relay.enable"), "true");
        }
        return settings;
    }

    static Map<String, String> ofInterBroker(Listener listener, Identity login) {
        Map<String, String> settings = new HashMap<>(engine(listener));
        settings.put(listener.key("ssl.client.auth"), "required");
        settings.put(listener.key(PLAIN_JAAS), plain(login.user(), login.user()));
        return settings;
    }

    private static Map<String, String> engine(Listener listener) {
        return Changes.usesBoringSsl() ? Map.of(listener.key("gregor.ssl.engine"), "boringssl") : Map.of();
    }

    static Map<String, String> ofJavaClient() {
        Map<String, String> settings = new HashMap<>(scramLogin(LOAD, password(LOAD)));
        settings.put("security.protocol", Listener.SASL_SSL);
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.certificates", authorities());
        settings.put(HOST_CHECK, "");
        return settings;
    }

    /** With PLAIN, so that the load uses both mechanisms. */
    static Map<String, String> ofLibrdkafka(Path authorities) {
        return Map.ofEntries(
                Map.entry("security.protocol", Listener.SASL_SSL),
                Map.entry("ssl.ca.location", authorities.toString()),
                Map.entry(HOST_CHECK, "none"),
                Map.entry("sasl.mechanism", "PLAIN"),
                Map.entry("sasl.username", LOAD),
                Map.entry("sasl.password", password(LOAD)));
    }

    static String authorities() {
        return TestStores.pem(Identity.RED.authority()) + TestStores.pem(Identity.BLUE.authority());
    }

    static Path keyStore(Node node) {
        return node.home().resolve("key.jks");
    }

    static Path trustStore(Node node) {
        return node.home().resolve("trust.jks");
    }

    static Map<String, String> scramLogin(String user, String password) {
        return Map.of(
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                login(ScramLoginModule.class, user, password) + ";");
    }

    static Map<String, String> plainLogin(String user) {
        return Map.of("sasl.mechanism", "PLAIN", "sasl.jaas.config", plain(user));
    }

    static String plain(String own, String... accepted) {
        return Stream.of(accepted)
                .map(user -> " user_" + user + "=\"" + password(user) + "\"")
                .collect(Collectors.joining("", login(PlainLoginModule.class, own, password(own)), ";"));
    }

    static String password(String user) {
        return user + "-secret";
    }

    private static String login(Class<?> module, String user, String password) {
        return "%s required username=\"%s\" password=\"%s\"".formatted(module.getName(), user, password);
    }
}
