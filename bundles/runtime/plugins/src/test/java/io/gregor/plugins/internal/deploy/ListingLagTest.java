package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.change.Journal;
import io.gregor.internal.plugin.Requester;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ListingLagTest {
    @Test
    void aReaderWaitsFromAJournalEntryUntilTheListHasIt() throws InterruptedException {
        ListingLag lag = new ListingLag(Duration.ofHours(1));
        DeployReport report = new DeployReport(new AtomicReference<>(), lag);
        lag.awaitEnd();

        report.note(Requester.DEPLOY, Map.of(), Map.of(), Journal.State.REFUSED, "refused", Map.of());
        Thread reader = new Thread(lag::awaitEnd);
        reader.start();
        await().untilAsserted(() -> assertThat(reader.getState()).isEqualTo(Thread.State.TIMED_WAITING));
        lag.begin();
        lag.end();

        reader.join();
    }

    @Test
    void readersDoNotWaitAgainForADeployerThatHangs() {
        ListingLag lag = new ListingLag(Duration.ofMillis(10));
        lag.begin();

        for (int reader = 0; reader < 10_000; reader++) {
            lag.awaitEnd();
        }
    }
}
