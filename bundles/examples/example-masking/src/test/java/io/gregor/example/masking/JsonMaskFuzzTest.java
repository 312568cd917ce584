package io.gregor.example.masking;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.gregor.testing.Fuzzer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.InvalidRecordException;
import org.junit.jupiter.api.Test;

class JsonMaskFuzzTest {
    private static final JsonFactory JSON = new JsonFactory();
    private static final MaskedField FIELDS = MaskedField.paths("email,card.number");

    @Test
    void masksTheFieldsAndKeepsAllOtherTokens() {
        Fuzzer.ofText(
                        "{\"id\":1.10,\"email\":\"a\\\"é\",\"card\":[{\"number\":47,\"x\":true}]}",
                        "\ufeff[{\"email\" : {\"a\":[1]}}, {\"email\":null}] {\"email\":-1e3 }",
                        "{}")
                .words("email", "card", "number")
                .refusing(InvalidRecordException.class)
                .check(input -> JsonMask.mask(input, FIELDS), (input, masked) -> {
                    tokens(input, Set.of(List.of("email"), List.of("card", "number")))
                            .ifPresent(expected ->
                                    assertThat(tokens(masked, Set.of())).contains(expected));
                    assertThat(JsonMask.mask(masked, FIELDS)).isSameAs(masked);
                });
    }

    /** The tokens, with a mask for the values at these paths; empty if the bytes are not JSON. */
    private static Optional<List<String>> tokens(byte[] json, Set<List<String>> masked) {
        List<String> tokens = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(json)) {
            boolean hides = false;
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (hides && token != JsonToken.VALUE_NULL) {
                    parser.skipChildren();
                    tokens.add(JsonToken.VALUE_STRING + " ***");
                } else {
                    tokens.add(token + " " + parser.getText());
                }
                hides = token == JsonToken.FIELD_NAME && masked.contains(path(parser));
            }
            return Optional.of(tokens);
        } catch (IOException noJson) {
            return Optional.empty();
        }
    }

    private static List<String> path(JsonParser parser) {
        List<String> names = new ArrayList<>();
        for (var context = parser.getParsingContext(); context != null; context = context.getParent()) {
            if (context.inObject()) {
                names.add(0, context.getCurrentName());
            }
        }
        return names;
    }
}
