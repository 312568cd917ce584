package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.storage.internals.log.CompletedTxn;
import org.junit.jupiter.api.Test;

/** Healing from a replica whose cleaner has removed some of the damaged records. */
class CompactedHealingTest extends HealerFixture {
    private static final Map<String, String> COMPACT = Map.of("cleanup.policy", "compact");

    @Test
    void takesWhatIsLeftFromAReplicaThatHasCompactedTheRange() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 3 && offset != 13 && offset != 15);
        own.broker.configure(A, COMPACT);
        own.write(13, 0, new byte[3 * BATCH_BYTES]);

        own.verify();
        own.restart();

        assertThat(own.verify()).isEmpty();
        assertThat(offsets(own)).hasSize(BATCHES - 2).doesNotContain(13L, 15L);
        assertThat(own.broker
                        .fetch(TestBroker.from(A, 13))
                        .records
                        .batchIterator()
                        .next()
                        .baseOffset())
                .isEqualTo(14);
        assertThat(own.files("damaged")).hasSize(1);
    }

    @Test
    void newSegmentKnowsTheAbortedTransactionsOfTheOld() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 13);
        own.broker.configure(A, COMPACT);
        own.log().logSegments().get(1).updateTxnIndex(new CompletedTxn(7, 11, 18, true), 19);
        own.flipValue(13);

        own.verify();

        assertThat(own.problems()).isEmpty();
        assertThat(own.log().collectAbortedTransactions(10, 20)).hasSize(1);
    }

    @Test
    void prefersAReplicaThatHasNotCompactedTheRange() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 13);
        byte[] whole = copy().bytes();
        own.broker.configure(A, COMPACT);
        own.flipValue(13);

        own.verify();

        assertThat(own.bytes()).isEqualTo(whole);
    }

    @Test
    void refusesACompactedRangeThatMayHaveLostATombstone() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 13);
        own.broker.configure(A, COMPACT);
        own.flipValue(13);
        own.broker.clock.skip(own.log().config().deleteRetentionMs);

        own.verify();

        assertThat(own.problems().get(0).evidence()).contains("may have removed tombstones");
    }

    @Test
    void refusesACompactedRangeOfAReplicaThatIsOutOfSync() throws Exception {
        Copy own = copy();
        copy(5, offset -> offset != 13);
        own.broker.configure(A, COMPACT);
        own.broker.apply(change(A).setIsr(List.of(1, 3)));
        own.flipValue(13);

        own.verify();

        assertThat(own.problems().get(0).evidence()).contains("out of sync");
    }
}
