package io.gregor.itest.security;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Keys and certificates of two authorities. The JDK's keytool generates each on first use, which takes about half a
 * second. The test JVMs share them through a store in {@code target/}. Shared: any thread.
 */
public final class TestCertificates {
    private static final String AUTHORITY = "authority";
    private static final String OTHER_AUTHORITY = "other-authority";
    private static final String THIS_MACHINE = "san=dns:localhost,ip:127.0.0.1";
    private static final String PASSWORD = "keytool-secret";
    private static final TestCertificates MADE = new TestCertificates();

    private final Map<String, TestKey> keys = new HashMap<>();

    /** One store a day, because the certificates expire relative to their creation. */
    private final Path store = Path.of("target", "certificates-" + LocalDate.now(ZoneOffset.UTC) + ".jks");

    private TestCertificates() {}

    /** The default certificate authority. */
    public static X509Certificate authority() {
        return MADE.authority(AUTHORITY);
    }

    /** A second, unrelated authority. */
    public static X509Certificate otherAuthority() {
        return MADE.authority(OTHER_AUTHORITY);
    }

    /** A node at localhost and 127.0.0.1. */
    public static TestKey server() {
        return server(0);
    }

    /** The same node with another key and certificate for each number. */
    public static TestKey server(int number) {
        return MADE.signed(AUTHORITY, "server-" + number, "localhost", "-ext", THIS_MACHINE);
    }

    /** The same node, signed by the other authority. */
    public static TestKey serverOfOtherAuthority() {
        return MADE.signed(OTHER_AUTHORITY, "other-server", "localhost", "-ext", THIS_MACHINE);
    }

    /** The same node, with a certificate that expired yesterday. */
    public static TestKey expiredServer() {
        return MADE.signed(
                AUTHORITY, "expired-server", "localhost", "-ext", THIS_MACHINE, "-startdate", "-3d", "-validity", "2");
    }

    /** The same node, signed by an intermediate authority of the default one. */
    public static TestKey serverOfIntermediate() {
        MADE.signed(AUTHORITY, "intermediate", "intermediate", "-ext", "bc:c");
        return MADE.key("server-of-intermediate", "localhost", "-signer", "intermediate", "-ext", THIS_MACHINE);
    }

    /** The same node, with a certificate that is meant for clients. */
    public static TestKey serverForClientsOnly() {
        return MADE.signed(
                AUTHORITY, "server-for-clients", "localhost", "-ext", THIS_MACHINE, "-ext", "eku=clientAuth");
    }

    /** A node at {@code kafka.example}. */
    public static TestKey serverElsewhere() {
        return MADE.signed(AUTHORITY, "server-elsewhere", "kafka.example", "-ext", "san=dns:kafka.example");
    }

    /** All brokers below {@code kafka.test}, with another key and certificate for each number. */
    public static TestKey brokersOfDomain(int number) {
        return MADE.signed(AUTHORITY, "domain-" + number, "kafka.test", "-ext", "san=dns:*.kafka.test");
    }

    /** A client, {@code CN=name}. */
    public static TestKey client(String name) {
        return MADE.signed(AUTHORITY, "client-" + name, name);
    }

    /** A client, {@code CN=name}, signed by the other authority. */
    public static TestKey clientOfOtherAuthority(String name) {
        return MADE.signed(OTHER_AUTHORITY, "other-client-" + name, name);
    }

    /** A client, {@code CN=name}, with a certificate that expired yesterday. */
    public static TestKey expiredClient(String name) {
        return MADE.signed(AUTHORITY, "expired-client-" + name, name, "-startdate", "-3d", "-validity", "2");
    }

    private X509Certificate authority(String alias) {
        return key(alias, alias, "-ext", "bc:c").chain().get(0);
    }

    private TestKey signed(String authority, String alias, String commonName, String... options) {
        authority(authority);
        return key(
                alias,
                commonName,
                Stream.concat(Stream.of("-signer", authority), Arrays.stream(options))
                        .toArray(String[]::new));
    }

    private synchronized TestKey key(String alias, String commonName, String... options) {
        return keys.computeIfAbsent(alias, absent -> readOrGenerate(absent, commonName, options));
    }

    private TestKey readOrGenerate(String alias, String commonName, String... options) {
        try (FileChannel lock = FileChannel.open(store.resolveSibling("certificates.lock"), CREATE, WRITE)) {
            lock.lock(); // excludes the other test JVMs until the channel is closed
            if (Files.notExists(store) || !load().containsAlias(alias)) {
                generate(alias, commonName, options);
            }
            return read(alias);
        } catch (IOException | GeneralSecurityException fault) {
            throw new IllegalStateException(fault);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    private void generate(String alias, String commonName, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-genkeypair",
                "-alias",
                alias,
                "-dname",
                "CN=" + commonName,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-keystore",
                store.toString(),
                "-storetype",
                "JKS",
                "-keypass",
                PASSWORD,
                "-storepass",
                PASSWORD));
        command.addAll(List.of(options));
        if (!command.contains("-startdate")) {
            command.addAll(List.of("-startdate", "-10M")); // valid on a node whose clock is set back
        }
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(keytool.getInputStream().readAllBytes());
        if (!keytool.waitFor(1, TimeUnit.MINUTES) || keytool.exitValue() != 0) {
            throw new IllegalStateException(String.join(" ", command) + ": " + output);
        }
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    }

    private TestKey read(String alias) throws IOException, GeneralSecurityException {
        KeyStore all = load();
        return new TestKey(
                (PrivateKey) all.getKey(alias, PASSWORD.toCharArray()),
                Arrays.stream(all.getCertificateChain(alias))
                        .map(X509Certificate.class::cast)
                        .toList());
    }

    /** A server's key whose certificate ends in two days. */
    public static TestKey expiringServer() {
        return MADE.signed(AUTHORITY, "expiring-server", "localhost", "-ext", THIS_MACHINE, "-validity", "2");
    }
}
