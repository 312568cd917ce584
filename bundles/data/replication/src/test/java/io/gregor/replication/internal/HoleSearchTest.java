package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HoleSearchTest extends HealerFixture {
    private static String loss(Copy copy) {
        var result = copy.healer.verify(copy.broker.partition(A));
        copy.work();
        return result.getNow(null).loss();
    }

    @Test
    void findsADeletedSegmentBeforeAndAfterARestart() throws Exception {
        Copy copy = copy();
        assertThat(loss(copy)).isEmpty();

        Files.delete(copy.file(10));
        assertThat(loss(copy)).contains("10.log is deleted");

        copy.restart();
        assertThat(loss(copy)).contains("offset=10 and endOffset=20");
    }

    @Test
    void namesAllOffsetsOfEmptiedNeighbours() throws Exception {
        Copy copy = copy();
        for (Path file : List.of(copy.file(0), copy.file(10))) {
            Files.write(file, new byte[0]);
        }

        copy.restart();

        assertThat(loss(copy)).contains("offset=0 and endOffset=20");
    }

    @Test
    void theGapsOfACompactedTopicAreNoLoss() throws Exception {
        Copy copy = copy(5, offset -> offset != 9);
        copy.broker.configure(A, Map.of("cleanup.policy", "compact"));

        assertThat(loss(copy)).isEmpty();
    }

    @Test
    void norAreThoseOfALogThatWasOnceCompacted() throws Exception {
        assertThat(loss(copy(5, offset -> offset != 9 && offset != 15))).isEmpty();
    }
}
