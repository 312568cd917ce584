package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartOffsetResolverTest {
    private ShareFixture fixture;
    private SharePartition partition;

    @BeforeEach
    void aNewGroupStartsByDuration(@TempDir Path directory) throws IOException {
        fixture = new ShareFixture(directory, member -> true);
        fixture.set("share.auto.offset.reset", "by_duration:PT1H");
        fixture.forgetStartOffset();
        TestLog log = fixture.open("a");
        log.append(5);
        partition = new SharePartition(new SharePartitionKey("g", log.partition()), fixture.context(), 1, ended -> {});
        partition.load();
    }

    @AfterEach
    void close() throws Exception {
        partition.close(Errors.NOT_LEADER_OR_FOLLOWER);
        fixture.close();
    }

    @Test
    void startsWhereASearchInRemoteStorageEnds() {
        assertThat(partition.next()).isEqualTo(-1);

        fixture.completeSearches(Errors.NONE, 3);

        assertThat(partition.next()).isEqualTo(3);
    }

    @Test
    void startsAtTheEndIfAllRecordsAreOlder() {
        fixture.completeSearches(Errors.NONE, -1);

        assertThat(partition.next()).isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"REQUEST_TIMED_OUT,OFFSET_NOT_AVAILABLE", "KAFKA_STORAGE_ERROR,KAFKA_STORAGE_ERROR"})
    void aFailedSearchStartsNothing(Errors ofSearch, Errors forClient) {
        fixture.completeSearches(ofSearch, -1);

        assertThat(partition.failure()).isEqualTo(forClient);
        assertThat(partition.hasFailedToLoad()).isTrue();
    }
}
