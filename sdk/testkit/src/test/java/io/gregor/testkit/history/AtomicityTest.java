package io.gregor.testkit.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AtomicityTest extends HistoryFixture {
    private List<Sighting> both;

    @BeforeEach
    void writeATransaction() {
        writer.beginTransaction();
        both = List.of(acknowledged(A, 0), acknowledged(B, 0));
    }

    private void failToCommit() {
        assertThatThrownBy(() -> writer.commitTransaction(() -> {
                    throw new KafkaException("timeout");
                }))
                .hasMessage("timeout");
    }

    @Test
    void findsAReadBeforeTheCommitWasSent() {
        reader(IsolationLevel.READ_COMMITTED).read(both.get(0));
        assertFinds(Check.ABORTED_READ);
    }

    @Test
    void findsAnAbortedTransactionInTheLastRead() {
        endsWith(both, both);
        assertFinds(Check.ABORTED_READ);
    }

    @Test
    void findsAReadOfATransactionThatTurnsOutAborted() {
        failToCommit();
        reader(IsolationLevel.READ_COMMITTED).read(both.get(0));
        endsWith(both, List.of());
        assertFinds(Check.ABORTED_READ);
    }

    @Test
    void findsHalfOfATransactionWithAnUnknownOutcome() {
        failToCommit();
        endsWith(both, both.subList(0, 1));
        assertFinds(Check.PARTIAL_TRANSACTION);
    }

    @Test
    void findsACommittedTransactionThatIsAborted() {
        writer.commitTransaction(() -> {});
        endsWith(both, List.of());
        assertFinds(Check.LOST);
    }

    @Test
    void allowsAFailedCommitToTakeEffect() {
        failToCommit();
        endsWith(both, both);
        assertFindsNothing();
    }

    @Test
    void allowsAFailedCommitToHaveNoEffect() {
        failToCommit();
        reader(IsolationLevel.READ_UNCOMMITTED).read(both.get(0));
        endsWith(both, List.of());
        assertFindsNothing();
    }

    @Test
    void allowsAReadWhileTheCommitIsInFlight() {
        writer.commitTransaction(() -> reader(IsolationLevel.READ_COMMITTED).read(both.get(0)));
        endsWith(both, both);
        assertFindsNothing();
    }
}
