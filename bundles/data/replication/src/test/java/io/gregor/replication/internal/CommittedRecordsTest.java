package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.replication.internal.partition.FollowerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The follower has a, b and c in one segment, and d in the next. Its new leader has fewer. */
class CommittedRecordsTest extends FetcherFixture {
    private void truncateTo(String onLeader, long highWatermark) throws IOException {
        history(leader, onLeader);
        history(follower, "1a 1b 1c");
        follower.log(A).roll();
        history(follower, "1d");
        follower.log(A).updateHighWatermark(highWatermark);
        elect();
        follow(A);

        fetch(1);

        assertThat(content(follower, A)).isEqualTo(onLeader);
    }

    private String setAside() throws IOException {
        List<String> values = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(one -> one.toString().matches(".*-stray/.*[.]log"))
                    .sorted()
                    .toList()) {
                try (FileRecords records = FileRecords.open(file.toFile(), false)) {
                    records.records().forEach(one -> values.add(Utils.utf8(one.value())));
                }
            }
        }
        return String.join(" ", values);
    }

    @ParameterizedTest
    @CsvSource({"1a, b c d", "1a 1b 1c, d"})
    void committedRecordsThatTheLeaderLacksAreSetAside(String onLeader, String kept) throws IOException {
        truncateTo(onLeader, 4);

        assertThat(setAside()).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({"1a, 1, 4", "1a 1b 1c, 3, 4", "1a, 1, 1"})
    void unreadResponseNeverGetsTheRecordsThatReplaceItsOwn(String common, long offset, long highWatermark)
            throws IOException {
        history(leader, common + " 2w 2x 2y 2z");
        history(follower, "1a 1b 1c");
        follower.log(A).roll();
        history(follower, "1d");
        follower.log(A).updateHighWatermark(4);
        Records unread = follower.log(A).read(offset, 1000, FetchIsolation.HIGH_WATERMARK, true).records;
        elect();
        FollowerLog.grant(follower.partition(A)).append(4, MemoryRecords.EMPTY, highWatermark, 0);
        follow(A);

        fetch(2);

        assertThat(content(follower, A)).isEqualTo(common + " 2w 2x 2y 2z");
        assertThatThrownBy(() -> unread.writeTo(null, 0, unread.sizeInBytes()))
                .hasMessageContaining("truncated during write");
    }

    @Test
    void uncommittedRecordsAreNotSetAside() throws IOException {
        truncateTo("1a", 1);

        assertThat(setAside()).isEmpty();
    }

    @Test
    void norAreThoseOfATopicThatAllowsUncleanElections() throws IOException {
        follower.configure(A, Map.of("unclean.leader.election.enable", "true"));

        truncateTo("1a", 4);

        assertThat(setAside()).isEmpty();
    }
}
