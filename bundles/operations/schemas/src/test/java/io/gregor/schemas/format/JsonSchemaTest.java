package io.gregor.schemas.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {
    private static final String ORDER = """
            {"type": "object", "required": ["id"], "additionalProperties": false, "$defs": {"even": {"multipleOf": 2}},
             "properties": {"id": {"type": "integer", "minimum": 1}, "state": {"enum": ["new", "paid"]}, "pair": {"$ref": "#/$defs/even"},
              "tags": {"type": "array", "maxItems": 2, "items": {"type": ["string", "null"], "maxLength": 3}},
              "mail": {"format": "email"}, "code": {"pattern": "^(?!x)[a-z]+$"},
              "prices": {"additionalProperties": {"type": "number", "maximum": 2}}}}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"id":1,"state":"new","tags":["abc",null],"pair":4,"code":"a"} | passes
            {"id":1.0}                           | passes
            {}                                   | field=.id rule=required
            {"id":0}                             | field=.id rule=minimum: must have a minimum value of 1
            {"id":1,"tags":["a",7]}              | field=.tags[1] rule=type
            {"id":1,"pair":3}                    | field=.pair rule=multipleOf
            {"id":1,"code":"a\\n"}               | field=.code rule=pattern
            {"id":1,"mail":"secret"}             | field=.mail rule=format
            {"id":1,"prices":{"secret":"a"}}     | field=.prices.* rule=type
            {"id":1,"secret":1}                  | field= rule=additionalProperties
            {"id":1,"id":2}                      | field= rule=syntax
            {"id":1} {}                          | field= rule=syntax
            secret                               | field= rule=syntax
            ''                                   | field= rule=syntax
            """)
    void reasonNamesFieldAndRuleAndNothingOfTheRecord(String record, String expected) {
        assertThat(verdict(compile(ORDER), record, Wanted.NOTHING))
                .startsWith(expected)
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "maximum, 9223372036854775807, 1E22, field=",
        "maximum, 9223372036854775807, 9223372036854775808.0, field=",
        "maximum, 100, 1E64, field=",
        "maximum, 100, 1E400, field=",
        "maximum, 100, 1E2, passes",
        "maximum, 100, -1E22, passes",
        "minimum, -9223372036854775808, -1E22, field=",
        "minimum, 1, 1E64, passes",
        "exclusiveMaximum, 100, 1E64, field=",
        "exclusiveMinimum, 9223372036854775807, 1E22, passes"
    })
    void integerWithAnExponentIsComparedByItsValue(String keyword, String limit, String number, String expected) {
        CompiledSchema schema =
                compile("{\"properties\":{\"id\":{\"type\":\"integer\",\"%s\":%s}}}".formatted(keyword, limit));

        assertThat(verdict(schema, "{\"id\":" + number + "}", Wanted.NOTHING)).startsWith(expected);
    }

    /** Wanting all fields leaves the verdict to the library. */
    @Test
    void streamingCheckAgreesWithTheLibrary() {
        CompiledSchema schema = compile(ORDER);
        List<String> values = List.of(
                "0",
                "2",
                "2.5",
                "1e300",
                "99999999999999999999",
                "null",
                "true",
                "\"new\"",
                "\"😀😀😀\"",
                "[]",
                "[\"abcd\"]",
                "[null,null,null]",
                "[\"😀😀😀\"]",
                "{}",
                "{\"a\":2}",
                "{\"a\":2.1}");
        Set<String> verdicts = new HashSet<>();
        for (String field : List.of("state", "tags", "code", "prices", "other")) {
            for (String value : values) {
                for (String id : values) {
                    String record = "{\"id\":" + id + ",\"" + field + "\":" + value + "}";
                    String expected = verdict(schema, record, Wanted.ALL);
                    assertThat(List.of(
                                    verdict(schema, record, Wanted.NOTHING),
                                    verdict(schema, record, new Wanted(false, Set.of(field)))))
                            .as(record)
                            .containsOnly(expected);
                    verdicts.add(expected);
                }
            }
        }
        assertThat(verdicts).contains("passes").hasSizeGreaterThan(15);
    }

    @Test
    void noRecordTakesUnboundedWork() {
        String colliding = IntStream.range(0, 8_192)
                .mapToObj(i ->
                        Integer.toBinaryString(8_192 + i).replace("0", "Aa").replace("1", "BB"))
                .collect(Collectors.joining("\",\"", "[\"", "\"]"));
        Map.of(
                        "{\"pattern\":\"^(.*a){20}$\"}",
                        "\"" + "a".repeat(60) + "!\"",
                        "{\"items\":{\"allOf\":[{\"$ref\":\"#\"},{\"$ref\":\"#\"}]}}",
                        "[".repeat(60) + "]".repeat(60),
                        "{\"uniqueItems\":true}",
                        colliding,
                        "{\"$schema\":\"https://json-schema.org/draft/2020-12/schema\",\"uniqueItems\":true}",
                        colliding,
                        "true",
                        "[".repeat(100_000),
                        "{}",
                        "[" + "0,".repeat(600_000) + "0]")
                .forEach((schema, record) -> assertThat(verdict(compile(schema), record, Wanted.NOTHING))
                        .as(schema)
                        .contains("rule=limit"));
        assertThat(verdict(compile("{\"format\":\"email\"}"), "\"" + "a".repeat(100_000) + "\"", Wanted.NOTHING))
                .contains("rule=format");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"type\": \"strng\"",
                "\"type\": string",
                "\"minimum\": \"1\"",
                "\"pattern\": \"[a-z(\"",
                "\"$ref\": \"#/nowhere\"",
                "\"$ref\": \"http://127.0.0.1:1/a.json\"",
                "\"$ref\": \"file:///tmp/a.json\"",
                "\"$ref\": \"classpath:draft-07/schema\"",
                "\"$ref\": \"address.json\""
            })
    void mistakeIsRefusedWithItsLine(String keyword) {
        assertThatThrownBy(() -> compile("{\"properties\": {\n\"x\": {\n" + keyword + "\n}}}"))
                .hasMessageStartingWith("line=3: ")
                .hasMessageNotContaining("\n");
    }

    @Test
    void referencesComeOnlyFromThoseGivenAndMustEnd() {
        CompiledSchema schema =
                Format.JSON.compile("{\"$ref\":\"id.json\"}", Map.of("id.json", "{\"type\":\"integer\"}"), "");

        assertThat(verdict(schema, "1", Wanted.NOTHING)).isEqualTo("passes");
        assertThat(verdict(schema, "{}", Wanted.NOTHING)).contains("integer expected");
        assertThatThrownBy(() -> compile("{\"$ref\":\"#\"}")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aReferenceIsJsonWhateverItsName() {
        CompiledSchema schema =
                Format.JSON.compile("{\"$ref\":\"id.yaml\"}", Map.of("id.yaml", "{\"type\":\"integer\"}"), "");

        assertThat(verdict(schema, "{}", Wanted.NOTHING)).contains("integer expected");
    }

    private static CompiledSchema compile(String text) {
        return Format.JSON.compile(text, Map.of(), "");
    }

    private static String verdict(CompiledSchema schema, String record, Wanted wanted) {
        try {
            schema.read(record.getBytes(UTF_8), wanted, new Budget());
            return "passes";
        } catch (Violation violation) {
            return violation.reason();
        }
    }
}
