package io.gregor.node.internal.config;

import io.gregor.shared.disk.SmallFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/** Writes a properties file that only the node's user can read. Immutable. */
public final class PrivateProperties {

    private PrivateProperties() {}

    /** Replaces the file in one step that survives a power loss. */
    public static void write(Path file, Map<String, String> values, String comment) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Utils.mkProperties(values).store(bytes, comment);
        SmallFiles.replacePrivate(file, bytes.toByteArray());
    }
}
