package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;

class DeliveryTest extends HistoryFixture {
    @Test
    void findsAConsumerThatGoesBackUnlessItWasReassigned() {
        Reader reader = reader(IsolationLevel.READ_COMMITTED);
        Sighting record = acknowledged(A, 0);
        reader.read(record);
        reader.reassigned();
        reader.read(record);
        assertFindsNothing();

        reader.read(record);
        assertFinds(Check.REORDERED);
    }

    @Test
    void findsASkippedRecordUnlessItIsAborted() {
        Reader reader = reader(IsolationLevel.READ_COMMITTED);
        Writer aborting = history.writer("aborting");
        reader.read(acknowledged(A, 0));
        aborting.beginTransaction();
        aborting.acknowledged(new Sighting(A, 1, aborting.send(A, 0)));
        reader.read(acknowledged(A, 3));
        assertFindsNothing();

        acknowledged(A, 4);
        reader.read(acknowledged(A, 5));
        assertFinds(Check.NEVER_DELIVERED);
    }

    @Test
    void findsARecordThatOneGroupNeverGot() {
        List<Sighting> all = List.of(acknowledged(A, 0), acknowledged(A, 1), acknowledged(A, 2));
        all.forEach(reader(IsolationLevel.READ_COMMITTED)::read);
        history.reader("one", "share", IsolationLevel.READ_COMMITTED).delivered(all.get(2));
        history.reader("two", "share", IsolationLevel.READ_COMMITTED).delivered(all.get(0));
        endsWith(all, all);
        verdict.checkDelivered(A);
        assertThat(verdict.lag(A)).isEqualTo(2);
        assertThat(evidence).singleElement().asString().startsWith("never delivered: group=share never got record=2");
    }

    @Test
    void findsRecordsWithTwoCopiesOrNone() {
        Sighting twice = acknowledged(A, 0);
        Sighting once = acknowledged(A, 1);
        endsWith(twice, once, acknowledged(A, 2), copy(twice, 0), copy(twice, 1), copy(once, 2));
        verdict.checkCopied(A);
        assertThat(evidence)
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("not copied once: record=1")
                                .contains("has the copies"),
                        second -> assertThat(second)
                                .startsWith("not copied once: record=3")
                                .endsWith("has no copy"));
    }

    private Sighting copy(Sighting source, long offset) {
        return new Sighting(B, offset, writer.send(B, source.record()));
    }

    @Test
    void findsAShareRecordThatIsFetchedAfterItsAcceptance() {
        Sighting record = acknowledged(A, 0);
        acceptedAt(100, record).delivered(record, 1, 101).run();
        assertFinds(Check.DELIVERED_AGAIN);
    }

    @Test
    void findsADeliveryCountThatRisesAfterTheAcceptance() {
        Sighting record = acknowledged(A, 0);
        acceptedAt(100, record).delivered(record, 3, 50).run();
        assertFinds(Check.DELIVERED_AGAIN);
    }

    @Test
    void allowsASlowDeliveryAndOneFromADeposedLeader() {
        Sighting record = acknowledged(A, 0);
        ShareDeliveries deliveries = acceptedAt(100, record);
        deliveries.delivered(record, 1, 50).run();
        deliveries.delivered(record, 1, 200);
        assertFindsNothing();
    }

    /** The record is released once before. */
    private ShareDeliveries acceptedAt(long timeMs, Sighting record) {
        ShareDeliveries deliveries = new ShareDeliveries(history);
        deliveries.delivered(record, 1, 1).run();
        deliveries.delivered(record, 2, 2).run();
        deliveries.accepted(record.offset(), timeMs);
        return deliveries;
    }
}
