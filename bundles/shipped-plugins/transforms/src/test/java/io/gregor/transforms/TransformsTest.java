package io.gregor.transforms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeCommandCall;
import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.FakePluginMetrics;
import io.gregor.testing.FakeWrittenRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransformsTest {
    private final FakeCluster cluster = new FakeCluster().withTopic("t");
    private final Transforms transforms = new Transforms(new FakePluginMetrics(), cluster, cluster);
    private final Map<String, String> settings = new HashMap<>();

    @AfterEach
    void close() {
        transforms.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            {"card":{"number":4111,"kind":"a"},"sum":12.50} | {"card":{"number":"***","kind":"a"},"sum":12.50}
            [{"card":[{"n\\u0075mber":{"a":4111}}]}]        | [{"card":[{"number":"***"}]}]
            {"card.number":4111}                            | {"card.number":"***"}
            {"card":"{number:4111}"}                        | {"card":"***"}
            "4111"                                          | "***"
            { "other": 1 }                                  | { "other": 1 }
            """)
    void maskFindsItsFieldInEveryForm(String stored, String shown) throws IOException {
        set("cards", "--mask=card.number", "--except=User:alice");

        assertThat(read("bob", stored, "\0\0\0\0\7" + stored, null)).containsExactly(shown, "\0\0\0\0\7" + shown, null);
        assertThat(read("alice", stored)).containsExactly(stored);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"card=4111", "{\"card\":4111", "{} {\"card\":4111}", "{\"card\":4111,\"card\":\"***\"}", ""})
    void whatCannotBeParsedIsNeitherShownNorStored(String value) throws IOException {
        set("cards", "--mask=card");
        assertThat(read("bob", value)).isEmpty();

        set("cards", "--on=write");
        assertThat(write(value).reasons()).containsOnlyKeys(0);
        assertThat(settings).containsOnlyKeys(Direction.WRITE.key());
    }

    @Test
    void hidingSeesAFieldBeforeItIsMaskedAndObservingChangesNothing() throws IOException {
        String[] stored = {"{\"owner\":\"bob\"}", "{\"owner\":\"eve\"}", "{}"};
        set("names", "--mask=owner");
        set("own", "--hide=value.owner!={user}", "--mode=observe");
        assertThat(read("bob", stored)).hasSize(3);
        assertThat(transforms.tally.sums(Transforms.Column.HITS, note -> {})).containsEntry("t/own", 2L);

        set("own", "--mode=apply");

        assertThat(read("bob", stored)).containsExactly("{\"owner\":\"***\"}");
    }

    @Test
    void connectorsFileConfiguresConnectsTransforms(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("sink.properties"),
                """
                connection.password=secret
                transforms=mask, rename, insert, cast, header, drop
                transforms.mask.type=org.apache.kafka.connect.transforms.MaskField$Value
                transforms.mask.fields=card
                transforms.rename.type=ReplaceField$Value
                transforms.rename.renames=a:b
                transforms.insert.type=InsertField$Value
                transforms.insert.topic.field=topic
                transforms.cast.type=Cast$Value
                transforms.cast.spec=b:int32
                transforms.header.type=InsertHeader
                transforms.header.header=seen
                transforms.header.value.literal=yes
                transforms.drop.type=Filter
                transforms.drop.predicate=empty
                predicates=empty
                predicates.empty.type=RecordIsTombstone
                """);
        set("sink", "--connect-file=" + file, "--on=write");

        FakeWrittenRecords written = write("{\"card\":\"4111\",\"a\":1.5}", null);

        assertThat(written.values())
                .singleElement()
                .asString()
                .contains("\"card\":\"\"", "\"b\":1", "\"topic\":\"t\"")
                .doesNotContain("1.5");
        assertThat(written.passed().get(0).header("seen")).contains("yes");
        assertThat(settings.toString()).doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "java.lang.Thread,fields,must be one of",
        "RegexRouter,regex,keeps the topic",
        "ReplaceField$Value,exclud,have no effect",
        "MaskField$Value,replacement,fields"
    })
    void wrongTransformIsRefused(String type, String key, String message) {
        assertThatThrownBy(() -> set(
                        "r",
                        "--connect=transforms=a",
                        "--connect=transforms.a.type=" + type,
                        "--connect=transforms.a." + key + "=x"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private void set(String... words) throws IOException {
        FakeCommandCall call = FakeCommandCall.of(
                Stream.concat(Stream.of("t"), Stream.of(words)).toArray(String[]::new));
        new TransformCommands(transforms, cluster).set(call);
        call.changed().forEach((key, value) -> settings.compute(key, (same, before) -> value));
        cluster.withTopic("t", 1, settings);
    }

    private List<String> read(String user, String... values) {
        ReadFilter filter = new ReadFilter(transforms);
        FakeFetchedRecords records =
                FakeFetchedRecords.of("t", values).user(user).settings(filter, settings);
        filter.filterRead(records);
        return records.values();
    }

    private FakeWrittenRecords write(String... values) {
        WriteFilter filter = new WriteFilter(transforms);
        FakeWrittenRecords records = FakeWrittenRecords.of("t", values).settings(filter, settings);
        filter.filterWrite(records);
        return records;
    }
}
