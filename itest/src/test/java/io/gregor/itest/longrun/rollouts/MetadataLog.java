package io.gregor.itest.longrun.rollouts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.NodeSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** A node's metadata log, as somebody reads it who can read its files. Immutable. */
record MetadataLog(NodeSpec node) {
    static final String FIRST_PIECE = "cluster.plugins.0";

    /** The segments and snapshots, with one character for each byte. */
    String text() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(node.logDirs().get(0).resolve("__cluster_metadata-0"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(log|checkpoint)"))
                    .sorted()
                    .toList()) {
                text.append(Files.readString(file, ISO_8859_1));
            }
        }
        return text.toString();
    }

    /** The value that the record of plugins had last, or an empty text if it was deleted. */
    String lastRecord() throws IOException {
        String text = text();
        int at = text.lastIndexOf(FIRST_PIECE);
        assertThat(at).as("the place of the record").isNotNegative();
        // In a ConfigRecord, the value follows the key as a compact string.
        ByteBuffer rest = ISO_8859_1.encode(text.substring(at + FIRST_PIECE.length()));
        int length = Math.max(0, ByteUtils.readUnsignedVarint(rest) - 1);
        return ISO_8859_1.decode(rest.limit(rest.position() + length)).toString();
    }
}
