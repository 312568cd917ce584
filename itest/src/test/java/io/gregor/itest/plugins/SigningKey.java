package io.gregor.itest.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** A key that signs jars, in a store that a node can trust. Immutable. */
public record SigningKey(Path store) {
    /** Creates the store in this folder. */
    public static SigningKey in(Path folder) throws Exception {
        SigningKey key = new SigningKey(folder.resolve("keys.p12"));
        key.run("keytool", "-genkeypair", "-alias", "dev", "-keyalg", "EC", "-dname", "CN=dev");
        return key;
    }

    /** The settings of a node that takes only jars with this signature. */
    public List<String> trusted() {
        return List.of("gregor.plugin.truststore.location=" + store, "gregor.plugin.truststore.password=secret");
    }

    /** Signs the jar in place. */
    public void sign(Path jar) throws Exception {
        run("jarsigner", jar.toString(), "dev");
        Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString("rw-r--r--"));
    }

    private void run(String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", tool).toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-keystore",
                store.toString(),
                "-storepass",
                "secret"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
