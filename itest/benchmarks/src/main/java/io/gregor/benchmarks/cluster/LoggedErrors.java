package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the errors that nodes log. A node in trouble does other work than the load asks for. Owned by the main thread. */
public final class LoggedErrors {
    private final Map<Path, Long> readBytes = new HashMap<>();

    /** Passes over what the nodes have logged so far. */
    public void skip(Cluster cluster) throws IOException {
        for (Node node : cluster.nodes()) {
            next(node.log());
        }
    }

    /** Throws an {@link IllegalStateException} if a node has logged an error since the previous call. */
    public void check(Cluster cluster) throws IOException {
        for (Node node : cluster.nodes()) {
            Optional<String> error = next(node.log());
            if (error.isPresent()) {
                throw new IllegalStateException("node=" + node.home().getFileName() + " has logged: " + error.get());
            }
        }
    }

    /** Returns the first error among the new lines. A file that has become shorter is a new one. */
    Optional<String> next(Path log) throws IOException {
        if (!Files.exists(log)) {
            return Optional.empty();
        }
        long known = readBytes.getOrDefault(log, 0L);
        long start = known <= Files.size(log) ? known : 0;
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(start);
            byte[] added = in.readAllBytes();
            readBytes.put(log, start + added.length);
            return new String(added, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("\\[[^]]+] (ERROR|FATAL) .*"))
                    .findFirst();
        }
    }
}
