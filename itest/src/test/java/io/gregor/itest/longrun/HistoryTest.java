package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.longrun.History.State;
import java.util.List;
import org.apache.kafka.common.IsolationLevel;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final History history = new History();
    private final History.Reader committed = history.reader(IsolationLevel.READ_COMMITTED);
    private final History.Reader uncommitted = history.reader(IsolationLevel.READ_UNCOMMITTED);
    private int writes;

    @Test
    void acceptsUnknownTransactionsThatAreWholeOrAbsent() {
        List<RecordId> certain = transaction(State.COMMITTED);
        List<RecordId> aborted = transaction(State.ABORTED);
        List<RecordId> whole = transaction(State.UNKNOWN);
        List<RecordId> absent = transaction(State.UNKNOWN);

        List.of(certain, whole).forEach(records -> read(committed, records));
        List.of(certain, aborted, whole, absent).forEach(records -> read(uncommitted, records));

        committed.assertComplete();
        uncommitted.assertComplete();
        assertThat(history.summary()).isEqualTo("acknowledged=8 transactions={ABORTED=1, UNKNOWN=2, COMMITTED=1}");
    }

    @Test
    void findsALostCommit() {
        transaction(State.COMMITTED);

        assertThatThrownBy(committed::assertComplete).hasMessageStartingWith("lost");
    }

    @Test
    void findsALostRecordOfAnAbortedTransaction() {
        read(uncommitted, transaction(State.ABORTED).subList(0, 1));

        assertThatThrownBy(uncommitted::assertComplete).hasMessageStartingWith("lost: record=p/0/1");
    }

    @Test
    void findsARecordAtTwoOffsets() {
        RecordId id = transaction(State.COMMITTED).get(0);

        assertThatThrownBy(() -> committed.read(id, 0, 1)).hasMessageStartingWith("duplicate");
    }

    @Test
    void findsAnOffsetThatIsReadTwice() {
        List<RecordId> records = transaction(State.COMMITTED);
        read(committed, records);

        assertThatThrownBy(() -> read(committed, records)).hasMessageStartingWith("read twice");
    }

    @Test
    void findsWritesOutOfOrder() {
        RecordId first = unacknowledged(State.UNKNOWN).get(0);
        committed.read(unacknowledged(State.UNKNOWN).get(0), 0, 0);

        assertThatThrownBy(() -> committed.read(first, 0, 1)).hasMessageStartingWith("out of order");
    }

    @Test
    void findsRecordsOfOneTransactionOutOfOrder() {
        List<RecordId> records = unacknowledged(State.UNKNOWN);
        committed.read(records.get(1), 0, 0);

        assertThatThrownBy(() -> committed.read(records.get(0), 0, 1)).hasMessageStartingWith("out of order");
    }

    @Test
    void findsReadsOfAbortedAndOpenTransactions() {
        for (State state : List.of(State.ABORTED, State.OPEN)) {
            assertThatThrownBy(() -> read(committed, transaction(state))).hasMessageStartingWith("not committed");
        }
    }

    @Test
    void findsAPartOfAnUnknownTransaction() {
        read(committed, transaction(State.UNKNOWN).subList(0, 1));

        assertThatThrownBy(committed::assertComplete).hasMessageStartingWith("not atomic");
    }

    @Test
    void findsAnUnknownTransactionThatOnlyOneConsumerReads() {
        read(history.reader(IsolationLevel.READ_COMMITTED), transaction(State.UNKNOWN));

        assertThatThrownBy(committed::assertComplete).hasMessageStartingWith("not atomic");
    }

    @Test
    void findsAnOffsetThatChangesItsRecord() {
        uncommitted.read(unacknowledged(State.UNKNOWN).get(0), 0, 0);
        RecordId other = unacknowledged(State.UNKNOWN).get(0);

        assertThatThrownBy(() -> history.acknowledged(other, 0, 0)).hasMessageStartingWith("offset changed");
    }

    @Test
    void findsARecordThatNobodySent() {
        assertThatThrownBy(() -> uncommitted.read(RecordId.parse("p 7 1 0"), 0, 0))
                .hasMessageStartingWith("never sent");
    }

    /** One record in each of two partitions, at the offset that is the transaction's number. */
    private List<RecordId> transaction(State state) {
        List<RecordId> records = unacknowledged(state);
        records.forEach(id -> history.acknowledged(id, id.index(), id.write().number()));
        return records;
    }

    private List<RecordId> unacknowledged(State state) {
        Write write = new Write("p", writes++, 2);
        history.set(write, state);
        return List.of(new RecordId(write, 0), new RecordId(write, 1));
    }

    private static void read(History.Reader reader, List<RecordId> records) {
        records.forEach(id ->
                reader.read(RecordId.parse(id.value()), id.index(), id.write().number()));
    }
}
