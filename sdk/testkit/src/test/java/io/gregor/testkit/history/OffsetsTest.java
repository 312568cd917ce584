package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OffsetsTest extends HistoryFixture {
    private final HighWatermark watermark = new HighWatermark(A, findings);
    private CommittedOffset committed;

    @BeforeEach
    void createGroup() {
        committed = new CommittedOffset("group", A, history);
    }

    private void commit(long offset, CommittedOffset.Outcome outcome) {
        committed.beginCommit(offset);
        committed.endCommit(offset, outcome);
    }

    private void commit(long offset) {
        commit(offset, CommittedOffset.Outcome.ACKNOWLEDGED);
    }

    private void read(long offset) {
        committed.beginRead("reader").accept(offset);
    }

    @Test
    void findsAHighWatermarkThatGoesBackInTheSameOrALaterEpoch() {
        watermark.beginRead().accept(new HighWatermark.Report(1, 4, 10));
        watermark.beginRead().accept(new HighWatermark.Report(1, 4, 9));
        watermark.beginRead().accept(new HighWatermark.Report(2, 5, 9));
        assertThat(findings.counts()).isEqualTo(Map.of(Check.HIGH_WATERMARK_WENT_BACK, 2L));
    }

    @Test
    void allowsALowerHighWatermarkInAnOverlappingReadOrFromADeposedLeader() {
        var slow = watermark.beginRead();
        watermark.beginRead().accept(new HighWatermark.Report(1, 4, 10));
        slow.accept(new HighWatermark.Report(1, 4, 9));
        watermark.beginRead().accept(new HighWatermark.Report(2, 3, 8));
        assertFindsNothing();
    }

    @Test
    void findsACommitThatGoesBackOrVanishes() {
        commit(1);
        commit(2);
        read(1);
        read(-1);
        assertThat(findings.counts()).isEqualTo(Map.of(Check.COMMIT_WENT_BACK, 2L));
    }

    @Test
    void allowsTheOldOffsetInAnOverlappingRead() {
        commit(1);
        var slow = committed.beginRead("reader");
        commit(2);
        slow.accept(1L);
        assertFindsNothing();
    }

    @Test
    void allowsFailedAndRetriedCommitsToTakeEffectAtAnyTimeOrNever() {
        commit(1, CommittedOffset.Outcome.UNKNOWN);
        commit(2, CommittedOffset.Outcome.RETRIED);
        commit(3);
        commit(4, CommittedOffset.Outcome.UNKNOWN);
        Stream.of(3L, 4L, 2L, 1L).forEach(this::read);
        assertFindsNothing();
    }

    @Test
    void allowsOverlappingCommitsInEitherOrderAndALowerCommit() {
        committed.beginCommit(3);
        commit(2);
        committed.endCommit(3, CommittedOffset.Outcome.ACKNOWLEDGED);
        read(2);
        commit(1);
        read(1);
        assertFindsNothing();
    }
}
