package io.gregor.cluster.internal.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.cluster.ClusterView.Status;
import io.gregor.internal.node.SecretKeys;
import io.gregor.internal.node.SecretValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.utils.Utils;

/** Writes and reads reports. Unknown fields are ignored, so a later release can add some. Immutable. */
public final class ReportJson {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private ReportJson() {}

    /** Writes a status. */
    public static byte[] ofStatus(Status status) {
        return Utils.utf8(MAPPER.createObjectNode()
                .put("version", status.version())
                .put("upMs", status.upMs())
                .toString());
    }

    /** Reads {@link #ofStatus}. */
    public static Status status(byte[] json) {
        JsonNode status = read(json);
        return new Status(status.path("version").asText(), status.path("upMs").asLong());
    }

    /** Writes a journal. Like DescribeConfigs, it hides the values of unknown keys: they may be a plugin's secrets. */
    public static byte[] ofJournal(List<JournalEntry> entries) {
        ArrayNode journal = MAPPER.createArrayNode();
        for (JournalEntry entry : entries) {
            ObjectNode line = journal.addObject()
                    .put("number", entry.number())
                    .put("timeMs", entry.timeMs())
                    .put("who", entry.who())
                    .put("source", entry.source())
                    .put("scope", entry.scope().name())
                    .put("ofSettings", entry.isOfSettings());
            SecretValues before = putValues(line.putObject("before"), entry.before(), entry.isOfSettings());
            SecretValues after = putValues(line.putObject("after"), entry.after(), entry.isOfSettings());
            line.put("result", before.and(after).hiddenIn(entry.result()));
        }
        return Utils.utf8(journal.toString());
    }

    /** Reads {@link #ofJournal}. */
    public static List<JournalEntry> journal(byte[] json) {
        List<JournalEntry> entries = new ArrayList<>();
        for (JsonNode line : read(json)) {
            entries.add(new JournalEntry(
                    line.path("number").asLong(),
                    line.path("timeMs").asLong(),
                    line.path("who").asText(),
                    line.path("source").asText(),
                    Scope.valueOf(line.path("scope").asText()),
                    values(line.path("before")),
                    values(line.path("after")),
                    line.path("result").asText(),
                    line.path("ofSettings").asBoolean()));
        }
        return entries;
    }

    /** Returns the values that it has hidden. */
    private static SecretValues putValues(ObjectNode object, Map<String, String> values, boolean areSettings) {
        Map<String, Password> hidden = new HashMap<>();
        values.forEach((key, value) -> {
            if (areSettings && !SecretKeys.isKnownAsPublic(key)) {
                hidden.put(key, new Password(value));
            }
            object.put(key, hidden.containsKey(key) ? SecretKeys.HIDDEN : value);
        });
        return SecretValues.of(hidden, key -> false);
    }

    private static Map<String, String> values(JsonNode object) {
        Map<String, String> values = new TreeMap<>();
        object.properties()
                .forEach(field -> values.put(field.getKey(), field.getValue().asText()));
        return values;
    }

    private static JsonNode read(byte[] json) {
        try {
            return MAPPER.readTree(json);
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }
}
