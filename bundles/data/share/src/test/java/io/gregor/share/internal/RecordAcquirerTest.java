package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.clients.consumer.internals.ShareAcquireMode;
import org.junit.jupiter.api.Test;

class RecordAcquirerTest extends RecordsInFlightFixture {
    @Test
    void givesNewRecordsOutInWholeBatches() {
        AcquiredRanges acquired = acquire("a", 3, 0, batch(0, 1), batch(2, 4), batch(5, 9));

        assertThat(ranges(acquired)).isEqualTo("0-4x1");
        assertThat(records.window().next(LIMITS)).isEqualTo(5);
        assertThat(records.window().startOffset()).isZero();
    }

    @Test
    void givesNotOneRecordMoreThanWantedWhenTheLimitIsStrict() {
        AcquiredRanges acquired = records.acquire(strict("a", 3), 0, List.of(batch(0, 1), batch(2, 9)), LIMITS);

        assertThat(ranges(acquired)).isEqualTo("0-2x1");
        assertThat(records.window().next(LIMITS)).isEqualTo(3);
    }

    @Test
    void joinsRangesUpToTheBatchSize() {
        AcquiredRanges acquired = records.acquire(
                new AcquireRequest("a", ShareAcquireMode.BATCH_OPTIMIZED, 100, 4, lock()),
                0,
                List.of(batch(0, 1), batch(2, 3), batch(4, 5), batch(6, 15)),
                LIMITS);

        assertThat(ranges(acquired)).isEqualTo("0-3x1 4-5x1 6-15x1");
    }

    @Test
    void doesNotGiveTheSameRecordToTwo() {
        acquire("a", 100, 0, batch(0, 9));

        AcquiredRanges second = acquire("b", 100, 0, batch(0, 9));

        assertThat(second.isEmpty()).isTrue();
    }

    @Test
    void skipsUndeliverableBatches() {
        AcquiredRanges acquired =
                acquire("a", 100, 0, batch(0, 4), hidden(5, 5), hidden(6, 9), batch(10, 11), hidden(12, 12));

        assertThat(ranges(acquired)).isEqualTo("0-4x1 10-11x1");
        assertThat(records.window().next(LIMITS)).isEqualTo(13);
        assertThat(records.ranges().records()).isEqualTo(7);
    }

    @Test
    void advancesWhenNoBatchIsDeliverable() {
        acquire("a", 100, 0, hidden(0, 9));

        assertThat(records.window().startOffset()).isEqualTo(10);
        assertThat(records.window().next(LIMITS)).isEqualTo(10);
    }

    @Test
    void treatsGapsInTheLogAsComplete() {
        AcquiredRanges acquired = acquire("a", 100, 0, batch(3, 4), batch(8, 9));

        assertThat(ranges(acquired)).isEqualTo("3-4x1 8-9x1");
        assertThat(records.window().startOffset()).isEqualTo(3);
    }

    @Test
    void givesNoNewRecordsOutWhenTooManyAreInFlight() {
        DeliveryLimits few = new DeliveryLimits(5, 4, false);
        records.acquire(batches("a", 100), 0, List.of(batch(0, 4), batch(5, 9)), few);

        assertThat(records.window().endOffset()).isEqualTo(4);
        assertThat(records.window().next(few)).isEqualTo(-1);
    }

    @Test
    void countsOnlyRecordsThatAreNotDoneAsInFlight() {
        DeliveryLimits few = new DeliveryLimits(5, 4, false);
        records.acquire(batches("a", 100), 0, List.of(batch(0, 4)), few);

        write(acknowledge("a", of(1, 4, ACCEPT)));

        assertThat(records.window().next(few)).isEqualTo(5);
        assertThat(records.window().startOffset()).isZero();
    }

    @Test
    void setsBadRecordsApartAsTheLimitComesNear() {
        for (int delivery = 1; delivery <= 3; delivery++) {
            acquire("a", 100, 0, batch(0, 7));
            write(acknowledge("a", of(0, 7, RELEASE)));
        }

        AcquiredRanges half = acquire("a", 100, 0, batch(0, 7));
        assertThat(ranges(half)).isEqualTo("0-3x4");
        write(acknowledge("a", of(0, 3, RELEASE)));
        AcquiredRanges last = acquire("a", 100, 0, batch(0, 7), batch(8, 9));

        assertThat(ranges(last)).isEqualTo("0-0x5");
    }

    @Test
    void setsBadRecordsApartHoweverTheyAreBatchedInTheLog() {
        ReadBatch[] single = {batch(0, 0), batch(1, 1), batch(2, 2), batch(3, 3), batch(4, 4)};
        for (int delivery = 1; delivery <= 3; delivery++) {
            acquire("a", 100, 0, single);
            write(acknowledge("a", of(0, records.window().endOffset(), RELEASE)));
        }

        assertThat(ranges(acquire("a", 100, 0, single))).isEqualTo("0-1x4");
        assertThat(ranges(acquire("b", 100, 2, single))).isEqualTo("2-2x4");
    }
}
