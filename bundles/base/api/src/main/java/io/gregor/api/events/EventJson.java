package io.gregor.api.events;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the JSON of one event. Owned by the calling thread. */
final class EventJson {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final Map<String, Object> fields = new LinkedHashMap<>();

    private EventJson() {}

    static EventJson of(String type, NodeEvent event) {
        return new EventJson()
                .with("type", type)
                .with("nodeId", event.nodeId())
                .with("time", event.time().toString());
    }

    EventJson with(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    String line() {
        try {
            return JSON.writeValueAsString(fields);
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
