package io.gregor.itest.longrun;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;

/**
 * Shared: any thread. Checks what the consumers read against what the producers were told. The call that reveals a
 * violation throws an {@link AssertionError}.
 */
final class History {
    /** What the producer knows of a write. */
    enum State {
        /** The producer has not asked for a commit. */
        OPEN,
        ABORTED,
        /** The producer has asked for a commit, or sent a record without a transaction, and has no response. */
        UNKNOWN,
        COMMITTED
    }

    private record Position(int partition, long offset) {}

    private record Sequence(String producer, int partition) {}

    private final Map<Write, State> states = new HashMap<>();
    private final Set<RecordId> acknowledged = new HashSet<>();
    private final Map<Position, RecordId> log = new HashMap<>();
    private final Map<RecordId, Position> positions = new HashMap<>();
    private final Set<Write> readAsCommitted = new HashSet<>();

    synchronized void set(Write write, State state) {
        states.put(write, state);
    }

    synchronized void acknowledged(RecordId id, int partition, long offset) {
        acknowledged.add(id);
        place(id, new Position(partition, offset));
    }

    /** For a consumer that reads all partitions from the beginning. */
    Reader reader(IsolationLevel isolation) {
        return new Reader(isolation == IsolationLevel.READ_COMMITTED);
    }

    synchronized String summary() {
        Map<State, Long> transactions = states.keySet().stream()
                .filter(write -> write.records() > 1)
                .collect(Collectors.groupingBy(states::get, TreeMap::new, Collectors.counting()));
        return "acknowledged=" + acknowledged.size() + " transactions=" + transactions;
    }

    private void place(RecordId id, Position position) {
        RecordId first = log.computeIfAbsent(position, free -> id);
        require(first.equals(id), "offset changed its record: %s held %s, then %s", position, first, id);
        Position earlier = positions.computeIfAbsent(id, unseen -> position);
        require(earlier.equals(position), "duplicate: record=%s is at %s and %s", id, earlier, position);
    }

    private static void require(boolean holds, String violation, Object... values) {
        if (!holds) {
            throw new AssertionError(violation.formatted(values));
        }
    }

    /** Shared: any thread. What one consumer has read. */
    final class Reader {
        private final boolean isReadCommitted;
        private final Set<RecordId> read = new HashSet<>();
        private final Map<Sequence, RecordId> last = new HashMap<>();

        private Reader(boolean isReadCommitted) {
            this.isReadCommitted = isReadCommitted;
        }

        void read(RecordId id, int partition, long offset) {
            synchronized (History.this) {
                Position position = new Position(partition, offset);
                State state = states.get(id.write());
                require(state != null, "never sent: record=%s at %s", id, position);
                place(id, position);
                require(read.add(id), "read twice: record=%s at %s", id, position);
                RecordId previous = last.put(new Sequence(id.write().producer(), partition), id);
                boolean isInOrder = previous == null || previous.isSentBefore(id);
                require(isInOrder, "out of order: record=%s at %s follows %s", id, position, previous);
                if (isReadCommitted) {
                    boolean mayBeCommitted = state == State.COMMITTED || state == State.UNKNOWN;
                    require(mayBeCommitted, "not committed: record=%s at %s is %s", id, position, state);
                    readAsCommitted.add(id.write());
                }
            }
        }

        /** Call when the producers have stopped and the consumer has reached the end of all partitions. */
        void assertComplete() {
            synchronized (History.this) {
                if (isReadCommitted) {
                    states.forEach((write, state) -> {
                        if (state == State.COMMITTED) {
                            requireRead(write, "lost");
                        }
                    });
                    readAsCommitted.forEach(write -> requireRead(write, "not atomic"));
                } else {
                    positions.keySet().forEach(id -> requireRead(id, "lost"));
                }
            }
        }

        private void requireRead(Write write, String violation) {
            IntStream.range(0, write.records()).forEach(index -> requireRead(new RecordId(write, index), violation));
        }

        private void requireRead(RecordId id, String violation) {
            require(read.contains(id), "%s: record=%s at %s was not read", violation, id, positions.get(id));
        }
    }
}
