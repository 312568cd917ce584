package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.history.Promises.Position;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PromisesTest {
    private final Promises promises = new Promises("new");
    private final Map<Position, String> log = new HashMap<>();

    @Test
    void allowsAFailedSendToBeStoredOrNot() {
        write(0);
        promises.send();
        log.put(new Position(0, 1), promises.send());
        write(2);

        assertThat(promises.lost(log)).isEmpty();
        assertThat(promises.neverWritten(log)).isEmpty();
    }

    @Test
    void findsALogThatStartsLater() {
        write(0);
        write(1);
        log.remove(new Position(0, 0));

        assertThat(promises.lost(log).orElseThrow()).contains("1 of 2", "offset=0", "holds nothing");
    }

    @Test
    void findsALogThatHasBegunAgain() {
        write(0);
        write(0);

        assertThat(promises.lost(log).orElseThrow()).contains("held new:0; and holds new:1;");
    }

    @Test
    void findsARecordOfTheDeletedTopic() {
        log.put(new Position(0, 0), new Promises("old").send());
        write(1);

        assertThat(promises.neverWritten(log).orElseThrow()).contains("holds old:0;");
    }

    private void write(long offset) {
        String value = promises.send();
        promises.acknowledged(new Position(0, offset), value);
        log.put(new Position(0, offset), value);
    }
}
