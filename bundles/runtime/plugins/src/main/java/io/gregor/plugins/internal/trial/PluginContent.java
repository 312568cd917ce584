package io.gregor.plugins.internal.trial;

import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.plugins.internal.cfg.CfgFile;
import io.gregor.plugins.internal.jar.BundleManifest;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * A jar, a folder, a {@code .cfg} file or a removal as the content of a {@link Change}. A jar is in the key {@code jar}, a {@link SaltedCfg} in {@code cfg}, and each file of a folder in its
 * path with a leading slash, as Base64. Immutable.
 */
final class PluginContent {
    private static final String FILE = "file";
    private static final String JAR = "jar";
    private static final String CFG = "cfg";
    private static final String SALT = "salt";
    private static final String SHIPPED = "shipped";
    private static final long MAX_BYTES = 32L << 20;

    private PluginContent() {}

    static void checkSize(Path plugin) throws RefusedChangeException, IOException {
        long sizeBytes = PluginFiles.files(plugin).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        if (sizeBytes > MAX_BYTES) {
            throw new RefusedChangeException(
                    "plugin too large: sizeBytes=" + sizeBytes + " limitBytes=" + MAX_BYTES,
                    "copy it into deploy/ of each node");
        }
    }

    /** Packs the checked copy under the name of its original. For a source file, that is its bundle. */
    static Change pack(Path original, JarIntake.CheckedJar taken) throws IOException {
        Path copy = taken.copy();
        String name = taken.manifest().symbolicName();
        Map<String, String> content = new HashMap<>(Map.of(
                FILE, DeployFolder.copyName(original), Change.SUBJECT, name, Change.DIGEST, PluginFiles.digest(copy)));
        if (!taken.manifest().exports().isEmpty()) {
            content.put(Change.MAJOR, String.valueOf(taken.manifest().version().getMajor()));
        }
        for (Path file : PluginFiles.files(copy)) {
            content.put(
                    file.equals(copy) ? JAR : "/" + copy.relativize(file),
                    Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
        }
        return new Change(RolloutKind.PLUGIN, name + " " + taken.manifest().version(), content);
    }

    /** Packs a {@code .cfg} file of this name. Its digest is that of the file which {@link #unpack} writes. */
    static Change pack(String name, SaltedCfg cfg) {
        return new Change(
                RolloutKind.PLUGIN,
                name,
                Map.of(
                        FILE,
                        name,
                        Change.SUBJECT,
                        name,
                        Change.DIGEST,
                        PluginFiles.digest(cfg.bytes()),
                        SALT,
                        cfg.salt(),
                        CFG,
                        Base64.getEncoder().encodeToString(cfg.bytes())));
    }

    /** The removal of all versions of a plugin, or of a {@code .cfg} file. */
    static Change removal(String subject) {
        Change change = new Change(
                RolloutKind.PLUGIN,
                "removal of " + subject,
                Map.of(Change.SUBJECT, subject, Change.DIGEST, RolloutKind.REMOVAL));
        return CfgFile.isName(subject) ? change.with(SALT, SaltedCfg.newSalt()) : change;
    }

    /** For the change of a {@code .cfg} file, the salt with which every node keeps the file that it replaces. */
    static String salt(Change change) {
        return change.value(SALT);
    }

    /** Marks a jar that has come with some release, which the receiver may not know. */
    static Change asShipped(Change change, BundleManifest running) {
        Map<String, String> content = new HashMap<>(change.content());
        content.put(SHIPPED, "true");
        return new Change(change.kind(), running.symbolicName() + " " + running.version(), content);
    }

    static boolean isShipped(Change change) {
        return change.content().containsKey(SHIPPED);
    }

    /** Writes the jar, the folder or the salted file into an empty directory, and returns it. */
    static Path unpack(Change change, Path directory) throws RefusedChangeException, IOException {
        String name = change.content().getOrDefault(FILE, "");
        if (change.content().containsKey(CFG)) {
            PluginFolder.write(
                    directory.resolve(cfgName(name)), Base64.getDecoder().decode(change.value(CFG)));
            return directory.resolve(name);
        }
        boolean isJar = change.content().containsKey(JAR);
        if (!name.matches("[^./][^/]*") || !(isJar ? name.endsWith(".jar") : DeployFolder.isPluginFolder(name))) {
            throw new RefusedChangeException(
                    "file=" + name + " would not be deployed", "name it like " + (isJar ? "plugin.jar" : "plugin-1.0"));
        }
        for (Map.Entry<String, String> file : change.content().entrySet()) {
            String path = file.getKey();
            if (path.contains("/.")) {
                throw new RefusedChangeException("path=" + path + " is hidden or outside its folder", "leave it out");
            }
            if (isJar ? path.equals(JAR) : path.startsWith("/")) {
                PluginFolder.write(
                        directory.resolve(isJar ? name : name + path),
                        Base64.getDecoder().decode(file.getValue()));
            }
        }
        return directory.resolve(name);
    }

    /** Returns the name of a {@code .cfg} file, unless it would lead out of its folder. */
    static String cfgName(String name) throws RefusedChangeException {
        if (!CfgFile.isName(name) || name.contains("/")) {
            throw new RefusedChangeException("file=" + name + " would not be read", "name it PID.cfg");
        }
        return name;
    }
}
