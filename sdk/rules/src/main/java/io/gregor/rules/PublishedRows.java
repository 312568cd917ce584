package io.gregor.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.gregor.rules.Tally.Row;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The JSON in which brokers of all releases exchange their rows: an array of {@code [subject, principal, clientId,
 * counts, perSecond, example, exampleAtMs, exampleTopic]}. Cells and columns are only ever added at the end. It uses
 * trees, because the engine's Jackson would keep a plugin's classes in its caches. Immutable.
 */
final class PublishedRows<C extends Enum<C>> {
    private final ObjectMapper json = new ObjectMapper();
    private final Class<C> type;
    private final List<C> columns;
    private final boolean hasTopicInExample;

    PublishedRows(Class<C> type, boolean hasTopicInExample) {
        this.type = type;
        this.columns = List.of(type.getEnumConstants());
        this.hasTopicInExample = hasTopicInExample;
    }

    String write(List<Row<C>> rows) {
        ArrayNode all = json.createArrayNode();
        for (Row<C> row : rows) {
            ArrayNode cells = all.addArray()
                    .add(row.who().subject())
                    .add(row.who().principal())
                    .add(row.who().clientId());
            ArrayNode counts = cells.addArray();
            ArrayNode rates = cells.addArray();
            for (C column : columns) {
                counts.add(row.count(column));
                rates.add(row.perSecond(column));
            }
            cells.add(hasTopicInExample ? row.exampleTopic() + " " + row.example() : row.example())
                    .add(row.exampleAtMs());
            if (!row.exampleTopic().isEmpty()) {
                cells.add(row.exampleTopic());
            }
        }
        return all.toString();
    }

    List<Row<C>> read(String text) throws JsonProcessingException {
        return json.readTree(text)
                .valueStream()
                .filter(cells -> cells.path(3).isArray())
                .map(this::row)
                .toList();
    }

    private Row<C> row(JsonNode cells) {
        String example = cells.path(5).asText();
        String topic = cells.path(7).asText();
        if (hasTopicInExample) {
            topic = cells.has(7) ? topic : example.split(" ", 2)[0];
            example = example.substring(Math.min(example.length(), topic.length() + 1));
        }
        return new Row<>(
                new Tally.Who(
                        cells.path(0).asText(),
                        cells.path(1).asText(),
                        cells.path(2).asText()),
                byColumn(cells.path(3)),
                byColumn(cells.path(4)),
                example,
                topic,
                cells.path(6).asLong());
    }

    /** A column that the other broker lacks is 0, and one that only it has is left out. */
    private Map<C, Long> byColumn(JsonNode numbers) {
        Map<C, Long> values = new EnumMap<>(type);
        for (int i = 0; i < columns.size(); i++) {
            values.put(columns.get(i), numbers.path(i).asLong());
        }
        return values;
    }
}
