package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;

class WritesTest extends HistoryFixture {
    @Test
    void findsALostTailAndNamesItsEvidence() {
        Sighting kept = acknowledged(A, 0);
        acknowledged(A, 1);
        endsWith(kept);
        assertFinds(Check.LOST, Check.OFFSET_CHANGED);
        assertThat(evidence)
                .contains(
                        "lost: record=2 (producer=writer partition=records-0, acknowledged with offset=1 at 1970-01-01T00:00:00Z) is not in the log");
    }

    @Test
    void findsALostRecordWhoseOffsetIsUnknown() {
        acknowledged(A, -1);
        endsWith();
        assertFinds(Check.LOST);
    }

    @Test
    void findsALostRecordThatWasOnlyRead() {
        reader(IsolationLevel.READ_UNCOMMITTED).read(sent(A, 0));
        endsWith();
        assertFinds(Check.LOST, Check.OFFSET_CHANGED);
    }

    @Test
    void findsAnOffsetWithTwoRecordsAtOnce() {
        acknowledged(A, 0);
        acknowledged(A, 0);
        assertFinds(Check.OFFSET_CHANGED);
    }

    @Test
    void findsARecordThatMoved() {
        endsWith(at(1, acknowledged(A, 0)));
        assertFinds(Check.OFFSET_CHANGED);
    }

    @Test
    void findsADuplicateFromBeforeAFailedSend() {
        Sighting record = acknowledged(A, 1);
        writer.failed();
        endsWith(at(0, record), record);
        assertFinds(Check.DUPLICATED);
    }

    @Test
    void findsRecordsOfOneProducerOutOfOrder() {
        Sighting first = acknowledged(A, 1);
        endsWith(acknowledged(A, 0), first);
        assertFinds(Check.REORDERED);
    }

    @Test
    void findsDamagedInventedAndMisplacedValues() {
        int record = sent(A, 0).record();
        endsWith(List.of(new Sighting(A, 0, 0), new Sighting(A, 1, 7), new Sighting(B, 0, record)), List.of());
        assertThat(findings.counts()).isEqualTo(Map.of(Check.NEVER_WRITTEN, 3L));
    }

    @Test
    void allowsAnyOrderBetweenProducers() {
        Sighting first = sent(A, 1);
        writer = history.writer("other");
        endsWith(acknowledged(A, 0), first);
        assertFindsNothing();
    }

    @Test
    void allowsAnyOutcomeOfRecordsInFlightWhenASendFails() {
        sent(A, 0);
        Sighting late = sent(A, 2);
        Sighting twice = sent(A, 1);
        writer.failed();
        writer.acknowledged(twice);
        endsWith(at(0, twice), twice, late);
        assertFindsNothing();
    }

    @Test
    void allowsAWriteToArriveAfterTheLastRead() {
        Sighting late = sent(A, 0);
        verdict.seal(A);
        reader(IsolationLevel.READ_COMMITTED).read(late);
        endsWith();
        assertFindsNothing();
    }

    @Test
    void countsAllFindingsButShowsFew() {
        IntStream.range(0, 100).forEach(any -> acknowledged(A, -1));
        endsWith();
        assertThat(findings.counts()).isEqualTo(Map.of(Check.LOST, 100L));
        assertThat(evidence).hasSize(5);
    }
}
