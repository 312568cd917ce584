package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.security.TestStores;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Owned by the thread of the changes. Replaces the brokers' certificates and passwords, each in three steps. */
record CredentialChanges(Testbed testbed, Steps steps, Settings settings, Wiring wiring) {
    String replaceAuthority() {
        Identity old = wiring.certificate;
        Identity next = old.other();
        trust(old.authority(), next.authority());
        await(
                "trust in the new authority",
                node -> wiring.asBroker(node).with(next.presented()).brokers());

        replace(Security.KEY_STORE, node -> next.key().jks(Security.keyStore(node)));
        wiring.certificate = next;
        await("the new certificate", this::assertPresent);

        trust(next.authority());
        await(
                "the end of the old authority",
                node -> wiring.asBroker(node).with(old.presented()).assertRejected());
        return "SECURE and " + wiring.interBroker.name() + " have certificates of another authority";
    }

    String replacePassword() {
        String old = wiring.login.user();
        wiring.login = wiring.login.other();
        String next = wiring.login.user();
        setLogins(old, old, next);
        await("the new user", node -> wiring.asBroker(node).brokers());

        // No node describes a secret, so a third user shows that this step is in effect.
        setLogins(next, old, next, "witness");
        await("the new login", node -> as("witness", node).brokers());

        setLogins(next, next);
        await("the end of the old user", node -> as(old, node).assertRejected());
        return "the brokers log in as " + next + ", and reject " + old;
    }

    /** Asserts that both secured listeners have the present certificate, and accept the present logins. */
    void assertPresent(Node node) {
        wiring.asBroker(node).with(wiring.certificate.trusted()).brokers();
        wiring.asClient(node).with(wiring.certificate.trusted()).brokers();
    }

    private void trust(X509Certificate... authorities) {
        replace(Security.TRUST_STORE, node -> TestStores.trustJks(Security.trustStore(node), authorities));
    }

    /** Overwrites a store. Kafka reads it again only when its location is set. */
    private void replace(String key, Function<Node, Path> write) {
        settings.setOnAll(node -> {
            String file = write.apply(node).toString();
            return Map.of(wiring.interBroker.key(key), file, Listener.SECURE.key(key), file);
        });
    }

    private void setLogins(String own, String... accepted) {
        settings.setOnAll(node -> Map.of(wiring.interBroker.key(Security.PLAIN_JAAS), Security.plain(own, accepted)));
    }

    private Probe as(String user, Node node) {
        return wiring.asBroker(node).with(Security.plainLogin(user));
    }

    private void await(String what, Consumer<Node> assertion) {
        steps.awaitOnAll(testbed.nodes(), what, assertion);
    }
}
