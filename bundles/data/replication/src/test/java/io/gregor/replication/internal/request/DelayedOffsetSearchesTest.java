package io.gregor.replication.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.server.purgatory.ListOffsetsPartitionStatus;
import org.apache.kafka.storage.internals.log.AsyncOffsetReadFutureHolder;
import org.apache.kafka.storage.internals.log.OffsetResultHolder.FileRecordsOrError;
import org.junit.jupiter.api.Test;

class DelayedOffsetSearchesTest {
    private final List<ListOffsetsPartitionResponse> responses = new ArrayList<>();

    @Test
    void aSearchThatEndsWhileItIsCheckedGivesItsOffset() {
        CompletableFuture<FileRecordsOrError> endsAfterTheFirstLook = new CompletableFuture<>() {
            @Override
            public boolean isDone() {
                return !complete(new FileRecordsOrError(
                        Optional.empty(), Optional.of(new TimestampAndOffset(1, 7, Optional.of(0)))));
            }
        };

        assertThat(waitingFor(endsAfterTheFirstLook).tryComplete()).isTrue();

        assertThat(responses).extracting(ListOffsetsPartitionResponse::offset).containsExactly(7L);
    }

    @Test
    void aSearchThatNeverEndsTimesOut() {
        waitingFor(new CompletableFuture<>()).run();

        assertThat(responses)
                .extracting(ListOffsetsPartitionResponse::errorCode)
                .containsExactly(Errors.REQUEST_TIMED_OUT.code());
    }

    @Test
    void aSearchThatTimesOutIsCancelledWithoutAnInterrupt() {
        AtomicReference<Runnable> expiry = new AtomicReference<>();
        FutureTask<Void> job = new FutureTask<>(() -> expiry.get().run(), null);
        expiry.set(waitingFor(job, new CompletableFuture<>()));

        job.run();

        assertThat(Thread.interrupted()).isFalse();
        assertThat(job).isCancelled();
    }

    private DelayedOffsetSearches waitingFor(CompletableFuture<FileRecordsOrError> search) {
        return waitingFor(new CompletableFuture<>(), search);
    }

    private DelayedOffsetSearches waitingFor(Future<Void> job, CompletableFuture<FileRecordsOrError> search) {
        ListOffsetsPartitionStatus status = ListOffsetsPartitionStatus.builder()
                .futureHolderOpt(Optional.of(new AsyncOffsetReadFutureHolder<>(job, search)))
                .build();
        return new DelayedOffsetSearches(
                1_000,
                (short) 10,
                Map.of(new TopicPartition("searched", 0), status),
                partition -> {},
                topics -> topics.forEach(topic -> responses.addAll(topic.partitions())));
    }
}
