package io.gregor.shell.internal.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.testing.Fuzzer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonFuzzTest {
    private static final ObjectMapper READER =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    @Test
    void textIsReadBackFromOneLineOfAscii() {
        Fuzzer.ofText("orders", "a\"},{\"b\\\n\u001b[2J\u009b\u2028\ud83d\ude00")
                .check(input -> Json.of(table(new String(input, UTF_8))), (input, json) -> {
                    String text = new String(input, UTF_8);
                    assertThat(json).matches("[ -\\x7f]*");
                    assertThat(READER.readValue(json, Object.class))
                            .isEqualTo(List.of(Map.of("name", text, "all", List.of(text), "more", Map.of(text, text))));
                });
    }

    @Test
    void aNumberIsReadBackOrNullIfJsonHasNoSuchNumber() {
        Fuzzer.ofText("0.5", "-12e3", "9007199254740993")
                .words("NaN", "Infinity", "e38", "e-320")
                .refusing(NumberFormatException.class)
                .check(input -> Double.valueOf(new String(input, UTF_8)), (input, number) -> {
                    float narrow = number.floatValue();
                    assertThat(READER.readValue(Json.of(number), Double.class))
                            .isEqualTo(Double.isFinite(number) ? number : null);
                    assertThat(READER.readValue(Json.of(narrow), Float.class))
                            .isEqualTo(Float.isFinite(narrow) ? Float.valueOf(narrow) : null);
                    assertThat(READER.readValue(Json.of(number.longValue()), Long.class))
                            .isEqualTo(number.longValue());
                });
    }

    private static Table table(String text) {
        Table table = new Table("NAME", "ALL");
        table.add(text, Cell.list(List.of(text))).with("more", new Details().with(text, text));
        return table;
    }
}
