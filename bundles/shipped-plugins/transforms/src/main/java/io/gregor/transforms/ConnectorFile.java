package io.gregor.transforms;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.api.shell.CommandCall;
import io.gregor.rules.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Takes the settings of transforms from a connector's properties or JSON. Its other keys may be secret. Immutable. */
final class ConnectorFile {
    private ConnectorFile() {}

    /** Those of {@code --connect-file} and then those of {@code --connect}, each as {@code KEY=VALUE}. */
    static List<String> keys(CommandCall call) {
        Map<String, String> all = call.option("--connect-file")
                .map(call::file)
                .map(ConnectorFile::read)
                .orElse(Map.of());
        return Stream.concat(
                        all.entrySet().stream()
                                .filter(one -> one.getKey().matches("(transforms|predicates)(\\..*)?")
                                        || Converter.takes(one.getKey()))
                                .map(one -> one.getKey() + "=" + one.getValue()),
                        call.options("--connect").stream())
                .toList();
    }

    private static Map<String, String> read(Path file) {
        String text = TextFile.read(file);
        Map<String, String> all = new TreeMap<>();
        try {
            if (text.stripLeading().startsWith("{")) {
                JsonNode root = new ObjectMapper().readTree(text);
                (root.has("config") ? root.get("config") : root)
                        .forEachEntry((key, value) -> all.put(key, value.asText()));
            } else {
                Properties properties = new Properties();
                properties.load(new StringReader(text));
                properties.stringPropertyNames().forEach(key -> all.put(key, properties.getProperty(key)));
            }
        } catch (JsonProcessingException malformed) {
            throw new IllegalArgumentException(
                    "file=" + file + " is not JSON at line="
                            + malformed.getLocation().getLineNr(),
                    malformed);
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        if (!all.containsKey("transforms")) {
            throw new IllegalArgumentException(
                    "file=" + file + " must be a connector's properties or JSON, with the key transforms");
        }
        return all;
    }
}
