package io.gregor.schemas.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Objects;

/** The tokens as Jackson reads them. Owned by the calling thread. */
public record JacksonTokens(JsonParser parser, ObjectMapper mapper) implements JsonTokens {
    @Override
    public JsonToken next() throws IOException {
        return Objects.requireNonNullElse(parser.nextToken(), JsonToken.NOT_AVAILABLE);
    }

    @Override
    public JsonToken current() {
        return parser.currentToken();
    }

    @Override
    public String text() throws IOException {
        return parser.getText();
    }

    @Override
    public double number() throws IOException {
        return parser.getDoubleValue();
    }

    @Override
    public void skip() throws IOException {
        parser.skipChildren();
    }

    @Override
    public JsonNode tree() throws IOException {
        return mapper.readTree(parser);
    }

    @Override
    public int start() {
        return (int) parser.currentTokenLocation().getByteOffset();
    }

    @Override
    public int end() throws IOException {
        parser.finishToken();
        return (int) parser.currentLocation().getByteOffset();
    }

    @Override
    public long count() {
        return parser.currentTokenCount();
    }
}
