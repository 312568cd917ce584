package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.junit.jupiter.api.Test;

class PendingRaftRequestsTest {
    private final PendingRaftRequests<String> requests = new PendingRaftRequests<>();

    @Test
    void passesResponsesAndFailuresOn() {
        CompletableFuture<String> raft = new CompletableFuture<>();
        CompletableFuture<String> response = requests.add(() -> raft).toCompletableFuture();
        assertThat(response).isNotDone();
        raft.complete("answer");

        assertThat(response).isCompletedWithValue("answer");
        IllegalStateException fault = new IllegalStateException("no");
        assertThat(requests.add(() -> CompletableFuture.failedFuture(fault)).toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCause(fault);
    }

    @Test
    void failsPendingRequestsWhenRaftStops() {
        CompletableFuture<String> raft = new CompletableFuture<>();
        CompletableFuture<String> response = requests.add(() -> raft).toCompletableFuture();

        requests.close();
        raft.complete("too late");

        assertThat(response).isCompletedExceptionally();
        assertThat(response.handle((value, fault) -> fault).join()).isInstanceOf(BrokerNotAvailableException.class);
    }

    @Test
    void asksRaftNoMoreOnceItHasEnded() {
        requests.close();

        CompletableFuture<String> response = requests.add(() -> {
                    throw new CompletionException("asked", null);
                })
                .toCompletableFuture();

        assertThat(response).isCompletedExceptionally();
    }
}
