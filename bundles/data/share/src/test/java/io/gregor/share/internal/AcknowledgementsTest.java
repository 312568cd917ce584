package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcknowledgementsTest extends RecordsInFlightFixture {
    @ParameterizedTest
    @CsvSource({
        "1, ACKNOWLEDGED, 2-3:2x1, 5",
        "2, AVAILABLE,    2-3:0x1, 2",
        "3, ARCHIVED,     2-3:4x1, 5",
        "0, ARCHIVED,     2-3:4x1, 5"
    })
    void writesWhatBecameOfAPartOfABatch(byte type, String state, String written, long next) {
        acquire("a", 100, 0, batch(0, 4));

        StateChange change = acknowledge("a", of(2, 3, type));

        assertThat(written(change)).as(state).isEqualTo(written);
        assertThat(records.window().next(LIMITS)).isEqualTo(5);
        write(change);
        assertThat(records.window().next(LIMITS)).isEqualTo(next);
        assertThat(records.window().startOffset()).isZero();
    }

    @Test
    void takesAnAcknowledgementOfEachOffset() {
        acquire("a", 100, 0, batch(0, 5));

        StateChange change = acknowledge(
                "a", new ShareAcknowledgementBatch(0, 5, List.of(ACCEPT, ACCEPT, RELEASE, REJECT, GAP, ACCEPT)));

        assertThat(written(change)).isEqualTo("0-1:2x1 2-2:0x1 3-4:4x1 5-5:2x1");
        write(change);
        assertThat(records.window().startOffset()).isEqualTo(2);
        assertThat(records.window().deliveryCompleteCount()).isEqualTo(3);
    }

    @Test
    void movesTheStartOnlyWhenTheAcknowledgementIsWritten() {
        acquire("a", 100, 0, batch(0, 9));
        StateChange change = acknowledge("a", of(0, 4, ACCEPT));

        assertThat(records.window().startOffset()).isZero();
        assertThat(records.window().deliveryCompleteCount()).isEqualTo(5);
        write(change);
        assertThat(records.window().startOffset()).isEqualTo(5);
        assertThat(records.window().deliveryCompleteCount()).isZero();
    }

    @Test
    void refusesWhatAnotherMemberHas() {
        acquire("a", 100, 0, batch(0, 4));

        assertThatThrownBy(() -> acknowledge("b", of(0, 4, ACCEPT))).isInstanceOf(InvalidRecordStateException.class);
        assertThat(written(acknowledge("a", of(0, 4, ACCEPT)))).isEqualTo("0-4:2x1");
    }

    @Test
    void refusesWhatIsAcknowledgedAlready() {
        acquire("a", 100, 0, batch(0, 9));
        write(acknowledge("a", of(4, 5, ACCEPT)));

        assertThatThrownBy(() -> acknowledge("a", of(3, 4, ACCEPT))).isInstanceOf(InvalidRecordStateException.class);
        assertThatThrownBy(() -> acknowledge("a", of(5, 5, ACCEPT))).isInstanceOf(InvalidRecordStateException.class);
    }

    @Test
    void leavesOutWhatIsBeforeTheStart() {
        acquire("a", 100, 0, batch(0, 9));
        write(acknowledge("a", of(0, 4, ACCEPT)));

        assertThat(acknowledge("a", of(0, 3, ACCEPT)).isEmpty()).isTrue();
        assertThat(written(acknowledge("a", of(3, 6, ACCEPT)))).isEqualTo("5-6:2x1");
    }

    @Test
    void refusesWhatIsAcknowledgedTwiceAtOnce() {
        acquire("a", 100, 0, batch(0, 9));

        assertThatThrownBy(() -> acknowledge("a", of(5, 6, ACCEPT), of(6, 7, ACCEPT)))
                .isInstanceOf(InvalidRecordStateException.class);
    }

    @Test
    void refusesWhatIsBeingWritten() {
        acquire("a", 100, 0, batch(0, 9));
        acknowledge("a", of(3, 4, ACCEPT));

        assertThatThrownBy(() -> acknowledge("a", of(4, 5, RELEASE))).isInstanceOf(InvalidRecordStateException.class);
    }

    @Test
    void refusesOffsetsThatWereNotGivenOut() {
        acquire("a", 100, 0, batch(0, 9));

        assertThatThrownBy(() -> acknowledge("a", of(5, 10, ACCEPT))).isInstanceOf(InvalidRequestException.class);
    }

    @Test
    void takesAllAcknowledgementsOrNone() {
        acquire("a", 100, 0, batch(0, 9));
        write(acknowledge("a", of(5, 5, ACCEPT)));

        assertThatThrownBy(() -> acknowledge("a", of(0, 1, ACCEPT), of(5, 6, ACCEPT)))
                .isInstanceOf(InvalidRecordStateException.class);
        assertThat(written(acknowledge("a", of(0, 4, ACCEPT), of(6, 9, RELEASE))))
                .isEqualTo("0-4:2x1 6-9:0x1");
    }

    @Test
    void leavesRecordsWithTheirMemberWhenTheyCouldNotBeWritten() {
        acquire("a", 100, 0, batch(0, 4));
        StateChange change = acknowledge("a", of(0, 4, ACCEPT));

        StateChange late = records.complete(change, false, LIMITS);

        assertThat(late.isEmpty()).isTrue();
        assertThat(written(acknowledge("a", of(0, 4, REJECT)))).isEqualTo("0-4:4x1");
    }
}
