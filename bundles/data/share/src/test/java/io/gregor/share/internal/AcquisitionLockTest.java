package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class AcquisitionLockTest extends RecordsInFlightFixture {
    @Test
    void releasesRecordsWhenTheLockExpires() {
        acquire("a", 100, 0, batch(0, 4));
        write(acknowledge("a", of(1, 2, ACCEPT)));

        StateChange change = records.expire(locks.get(0), LIMITS);

        assertThat(written(change)).isEqualTo("0-0:0x1 3-4:0x1");
        assertThat(ranges(acquire("b", 100, 0, batch(0, 4)))).isEqualTo("0-0x2 3-4x2");
    }

    @Test
    void cancelsTheLockWithItsLastRecord() {
        acquire("a", 100, 0, batch(0, 4));

        write(acknowledge("a", of(0, 3, ACCEPT)));
        assertThat(locks.get(0).isHeld()).isTrue();
        write(acknowledge("a", of(4, 4, RELEASE)));

        assertThat(locks.get(0).isHeld()).isFalse();
    }

    @Test
    void renewedRecordsGetANewLock() {
        acquire("a", 100, 0, batch(0, 4));
        AcquisitionLock renewed = new AcquisitionLock(1000, expired -> {});

        StateChange change = records.acknowledge("a", List.of(of(1, 2, RENEW)), renewed, LIMITS);

        assertThat(change.isEmpty()).isTrue();
        assertThat(written(records.expire(locks.get(0), LIMITS))).isEqualTo("0-0:0x1 3-4:0x1");
        assertThat(written(records.expire(renewed, LIMITS))).isEqualTo("1-2:0x1");
    }

    @Test
    void releasesRecordsWhoseLockExpiredDuringAFailedWrite() {
        acquire("a", 100, 0, batch(0, 4));
        StateChange change = acknowledge("a", of(0, 4, ACCEPT));
        assertThat(records.expire(locks.get(0), LIMITS).isEmpty()).isTrue();

        StateChange late = records.complete(change, false, LIMITS);

        assertThat(written(late)).isEqualTo("0-4:0x1");
        assertThat(records.window().next(LIMITS)).isZero();
    }
}
