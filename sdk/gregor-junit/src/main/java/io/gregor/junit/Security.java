package io.gregor.junit;

import io.gregor.junit.client.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster's certificate and passwords, and the settings with which nodes and clients use them. Immutable. */
final class Security {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required;";

    private final Shape shape;
    private final @Nullable Certificates certificates;
    private final String secret = UUID.randomUUID().toString();
    private final Map<String, String> passwords = new LinkedHashMap<>();

    Security(Shape shape, Path folder) throws IOException {
        this.shape = shape;
        shape.users().forEach(user -> passwords.put(user, UUID.randomUUID().toString()));
        certificates = shape.hasTls() ? new Certificates(folder) : null;
    }

    Certificates certificates() {
        if (certificates == null) {
            throw new IllegalStateException("the cluster has no TLS; add tls() to the builder");
        }
        return certificates;
    }

    Map<String, String> passwords() {
        return Collections.unmodifiableMap(passwords);
    }

    String password(String user) {
        String password = passwords.get(user);
        if (password == null) {
            throw new IllegalArgumentException(
                    "user=" + user + " must be one of " + shape.users() + "; the builder's users() adds one");
        }
        return password;
    }

    /**
     * With users or ACLs, the nodes log in too, so that anonymous clients need not be super users, and the library can act as a user.
     * Otherwise the password is empty.
     */
    String ownPassword() {
        return shape.acls().isEmpty() && shape.users().isEmpty() ? "" : secret;
    }

    Map<String, String> ofNodes() {
        Map<String, String> settings = new TreeMap<>();
        Map<String, String> protocols = new TreeMap<>(shape.listeners());
        protocols.forEach((listener, protocol) -> {
            if (protocol.startsWith("SASL")) {
                settings.put(prefix(listener) + "sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
                settings.put(prefix(listener) + "plain.sasl.jaas.config", PLAIN + accounts(passwords));
                settings.put(prefix(listener) + "scram-sha-256.sasl.jaas.config", SCRAM);
                settings.put(prefix(listener) + "scram-sha-512.sasl.jaas.config", SCRAM);
            }
        });
        for (String own : List.of(Shape.INTERNAL, Shape.CONTROLLER)) {
            protocols.put(own, ownPassword().isEmpty() ? "PLAINTEXT" : "SASL_PLAINTEXT");
        }
        if (!ownPassword().isEmpty()) {
            addOwnLogin(settings);
        }
        if (!shape.acls().isEmpty()) {
            settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            settings.put("super.users", "User:" + Client.USER);
        }
        if (certificates != null) {
            settings.putAll(certificates.keyOfNodes());
            if (shape.settings().keySet().stream().noneMatch(key -> key.contains("ssl.truststore."))) {
                settings.putAll(certificates.trustOfNodes());
            }
        }
        settings.put("gregor.cluster.secret", secret);
        settings.put(
                "listener.security.protocol.map",
                protocols.entrySet().stream()
                        .map(one -> one.getKey() + ":" + one.getValue())
                        .collect(Collectors.joining(",")));
        return settings;
    }

    private void addOwnLogin(Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(passwords);
        all.put(Client.USER, secret);
        String login = login(Client.USER, secret) + accounts(all);
        settings.put(prefix(Shape.INTERNAL) + "plain.sasl.jaas.config", login);
        settings.put(prefix(Shape.CONTROLLER) + "plain.sasl.jaas.config", login);
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        settings.put("sasl.mechanism.inter.broker.protocol", "PLAIN");
        settings.put("sasl.mechanism.controller.protocol", "PLAIN");
    }

    /** Without a user, SASL gets the first. A listener from the shell may need a certificate or login that only the test has. */
    Map<String, String> ofClient(String protocol, @Nullable String user) {
        Map<String, String> settings = new TreeMap<>(Map.of("security.protocol", protocol));
        if (protocol.endsWith("SSL") && certificates != null) {
            settings.putAll(certificates.trustOfClients());
        }
        if ((protocol.startsWith("SASL") && !shape.users().isEmpty()) || user != null) {
            String name = user == null ? shape.users().get(0) : user;
            settings.put("sasl.mechanism", "PLAIN");
            settings.put("sasl.jaas.config", login(name, password(name)) + ";");
        }
        return settings;
    }

    private static String prefix(String listener) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    }

    private static String login(String user, String password) {
        return PLAIN + " username=\"" + user + "\" password=\"" + password + "\"";
    }

    private static String accounts(Map<String, String> passwords) {
        return passwords.entrySet().stream()
                .map(user -> " user_" + user.getKey() + "=\"" + user.getValue() + "\"")
                .collect(Collectors.joining("", "", ";"));
    }
}
