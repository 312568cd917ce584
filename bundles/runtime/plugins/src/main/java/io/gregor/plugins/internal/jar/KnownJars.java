package io.gregor.plugins.internal.jar;

import io.gregor.shared.disk.SmallFiles;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.utils.Utils;

/**
 * Tells the jars that have come with some release from those that an operator has built. A file in the home lists the
 * digests of those that this node has met, because their release may be gone when they are next loaded. Owned by the
 * deployer thread.
 */
record KnownJars(Path list) {
    /** Release 0.2.0 kept no list, and people have built it with different JDKs. See {@link SourceFingerprint}. */
    private static final Set<String> OF_RELEASE_0_2 = Set.of(
            "acce1ca2", // balance
            "6ffe8c23", // contracts
            "d42b2c36", // faults
            "dd2ebe37", // guardrails
            "46a490c9" // transforms
            );

    boolean has(Path jar) throws IOException {
        return digests().contains(PluginFiles.digest(jar)) || OF_RELEASE_0_2.contains(SourceFingerprint.of(jar));
    }

    void add(Path jar) throws IOException {
        Set<String> digests = digests();
        if (digests.add(PluginFiles.digest(jar))) {
            SmallFiles.replace(list, Utils.utf8(String.join("\n", digests) + "\n"));
        }
    }

    private Set<String> digests() throws IOException {
        return new TreeSet<>(Files.exists(list) ? Files.readAllLines(list, StandardCharsets.ISO_8859_1) : List.of());
    }
}
