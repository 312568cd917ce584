package io.gregor.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.shell.StatusLine;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransformStatusTest extends TransformsFixture {
    private static final String GOOD = "{\"card\":\"4111\"}";
    private static final String BAD = "card=4111";

    @Test
    void aMaskThatSkipsNearlyAllRecordsIsReportedUntilItReadsThemAgain() throws InterruptedException {
        set("r", "--mask=card");
        readMany(GOOD, 1_000);
        readMany(BAD, 100);
        readMany(GOOD, 2);

        assertThat(soon()).singleElement().satisfies(line -> {
            assertThat(line.check()).isEqualTo("mask");
            assertThat(line.topics()).containsExactly("t");
            assertThat(line.onset()).isEmpty();
        });
        readMany(GOOD, 10);
        assertThat(soon()).isEmpty();
    }

    @Test
    void aNewMaskThatReadsNothingIsBlamedUntilItChanges() throws InterruptedException {
        set("r", "--mask=card");
        readMany(BAD, 20);
        assertThat(soon().get(0).onset().orElseThrow().keys()).containsExactly(Direction.READ.key());

        set("r", "--unreadable=pass");
        readMany(BAD, 20);
        assertThat(soon()).isEmpty();
    }

    @Test
    void recordsThatAreHiddenOnPurposeAreNoProblem() throws InterruptedException {
        set("r", "--hide=true");
        readMany(GOOD, 100);
        assertThat(read("ann", GOOD)).isEmpty();
        assertThat(soon()).isEmpty();
    }

    @Test
    void oneBadRecordIsNoProblemHoweverOftenItIsRead() throws InterruptedException {
        set("r", "--mask=card");
        for (int reader = 0; reader < 100; reader++) {
            readMany(BAD, 1);
        }
        assertThat(soon()).isEmpty();
    }

    @Test
    void aStoppedClientIsReportedForTwoMinutes() throws InterruptedException {
        set("r", "--mask=card", "--unreadable=fail");
        readMany(BAD, 1);
        assertThat(soon()).map(StatusLine::check).containsExactly("filter");
        time.advanceMs(115_000);
        assertThat(transforms.status()).isEmpty();
    }

    private void readMany(String value, int count) {
        read("ann", Collections.nCopies(count, value).toArray(String[]::new));
    }

    private List<StatusLine> soon() {
        cluster.withSettings("t", settings);
        time.advanceMs(5_000);
        return transforms.status();
    }
}
