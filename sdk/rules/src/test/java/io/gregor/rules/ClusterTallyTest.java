package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.rules.Tally.Row;
import io.gregor.testing.FakeCluster;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTallyTest {
    private enum Column {
        HITS,
        BYTES
    }

    private final FakeCluster cluster = new FakeCluster();
    private final List<String> notes = new ArrayList<>();
    private final ClusterTally<Column> tally = new ClusterTally<>("t", Column.class, cluster, twoBrokers());

    @AfterEach
    void close() {
        tally.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"[5]|6|10", "[5,50]|6|60", "[5,50,500]|6|60"})
    void countsTheColumnsThatBothBrokersHave(String theirs, long hits, long bytes) {
        tally.own().of("s", "User:a", "app").add(Column.HITS, 1);
        tally.own().of("s", "User:a", "app").add(Column.BYTES, 10);
        publish("[[\"s\",\"User:a\",\"app\"," + theirs + "," + theirs + ",\"two words\",7]]");

        assertThat(tally.rows(notes::add))
                .singleElement()
                .returns(Map.of(Column.HITS, hits, Column.BYTES, bytes), Row::counts)
                .returns("two words", Row::example);
        assertThat(tally.sums(Column.BYTES, notes::add)).isEqualTo(Map.of("s", bytes));
        assertThat(notes).isEmpty();
    }

    @Test
    void ranksByTheRateOfTheFirstColumn() {
        publish("[[\"slow\",\"p\",\"c\",[9,9],[1,9],\"\",0],[\"fast\",\"p\",\"c\",[2,0],[2,0],\"\",0],7]");

        assertThat(tally.rows(notes::add))
                .extracting(row -> row.who().subject())
                .containsExactly("fast", "slow");
    }

    @Test
    void keepsItsOwnRowsAndSaysSoIfOthersAreUnreadable() {
        tally.own().of("s", "User:a", "app").add(Column.HITS, 1);
        publish("[[");

        assertThat(tally.rows(notes::add)).hasSize(1);
        assertThat(notes).singleElement().asString().contains("counts of other brokers are missing");
    }

    @Test
    void publishesTheCellsThatEveryReleaseReads() {
        assertThat(new PublishedRows<>(Column.class, false).write(rows("")))
                .isEqualTo("[[\"s\",\"p\",\"c\",[0,3],[0,0],\"a deletion\",7]]");
        assertThat(new PublishedRows<>(Column.class, true).write(rows("")))
                .isEqualTo("[[\"s\",\"p\",\"c\",[0,3],[0,0],\" a deletion\",7]]");
        assertThat(new PublishedRows<>(Column.class, true).write(rows("orders")))
                .isEqualTo("[[\"s\",\"p\",\"c\",[0,3],[0,0],\"orders a deletion\",7,\"orders\"]]");
    }

    @Test
    void findsTheTopicInAnExampleWithoutItsCell() throws JsonProcessingException {
        assertThat(new PublishedRows<>(Column.class, true)
                        .read("[[\"s\",\"p\",\"c\",[0,3],[0,0],\"orders a deletion\",7]]"))
                .isEqualTo(rows("orders"));
    }

    @ParameterizedTest
    @CsvSource({"'',true", "orders,true", "not valid,true", "orders,false"})
    void readsWhatItPublishes(String topic, boolean hasTopicInExample) throws JsonProcessingException {
        PublishedRows<Column> format = new PublishedRows<>(Column.class, hasTopicInExample);

        assertThat(format.read(format.write(rows(topic)))).isEqualTo(rows(topic));
    }

    private static List<Row<Column>> rows(String topic) {
        Tally<Column> one = new Tally<>(Column.class, () -> 7);
        one.of("s", "p", "c").add(Column.BYTES, 3);
        one.of("s", "p", "c").example(topic, "a deletion");
        return one.rows();
    }

    private void publish(String rows) {
        cluster.put("t", "2", rows).toCompletableFuture().join();
    }

    private ClusterMetadata twoBrokers() {
        var brokers = Stream.of(1, 2)
                .map(id -> new ClusterMetadata.Broker(id, Optional.empty(), false, false))
                .toList();
        return (ClusterMetadata) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterMetadata.class},
                (proxy, method, arguments) ->
                        method.getName().equals("brokers") ? brokers : method.invoke(cluster, arguments));
    }
}
