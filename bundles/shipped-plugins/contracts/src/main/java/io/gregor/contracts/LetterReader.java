package io.gregor.contracts;

import io.gregor.api.cluster.Topics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Hands the stored records of a dead-letter topic to a replay, in rounds, up to the ends that it had at the start. Shared:
 * the command's thread waits while a thread of the node delivers.
 */
final class LetterReader {
    /** The most letters that a broker's death makes the next replay send again. */
    static final int ROUND = 1_000;

    private static final int STALL_S = 120;

    private final Map<Integer, Long> positions;
    private final Map<Integer, Long> ends;
    private final Consumer<List<ConsumerRecord<byte[], byte[]>>> replay;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** Held during a round. The command's thread takes it for good when it ends. */
    private final Semaphore turn = new Semaphore(1, true);

    LetterReader(
            Map<Integer, Long> starts, Map<Integer, Long> ends, Consumer<List<ConsumerRecord<byte[], byte[]>>> replay) {
        this.positions = new ConcurrentHashMap<>(starts);
        this.ends = ends;
        this.replay = replay;
    }

    /**
     * Returns or throws only between two rounds, so that an interruption leaves nothing sent and unsaved.
     *
     * @param eachSecond gets the percentage that is done
     */
    void read(Topics topics, String topic, LongConsumer eachSecond) throws InterruptedException, ExecutionException {
        long all = left();
        if (all == 0) {
            return;
        }
        CompletableFuture<Void> following = topics.followStored(topic, new Topics.Start(positions, true), this::take);
        try {
            long before = all;
            for (int stalledS = 0; !hasEnded(following); stalledS++) {
                long left = left();
                stalledS = left < before ? 0 : stalledS;
                before = left;
                if (stalledS >= STALL_S) {
                    throw new IllegalArgumentException(
                            "no further letter of topic=" + topic + " was read and checked within " + STALL_S + " s");
                }
                eachSecond.accept(100 - 100 * left / all);
            }
        } finally {
            done.complete(null);
            following.cancel(false);
            turn.acquireUninterruptibly();
        }
    }

    private boolean hasEnded(CompletableFuture<Void> following) throws InterruptedException, ExecutionException {
        try {
            CompletableFuture.anyOf(done, following).get(1, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException running) {
            return false;
        }
    }

    private long left() {
        return ends.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - positions.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    private void take(ConsumerRecords<byte[], byte[]> records) {
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<byte[], byte[]>> letters = records.records(partition).stream()
                    .filter(letter -> letter.offset() < ends.getOrDefault(letter.partition(), 0L))
                    .toList();
            for (int first = 0; first < letters.size(); first += ROUND) {
                if (done.isDone() || !turn.tryAcquire()) {
                    return;
                }
                try {
                    List<ConsumerRecord<byte[], byte[]>> round =
                            letters.subList(first, Math.min(first + ROUND, letters.size()));
                    replay.accept(round);
                    positions.put(
                            partition.partition(), round.get(round.size() - 1).offset() + 1);
                } finally {
                    turn.release();
                }
            }
        }
        records.nextOffsets().forEach((partition, next) -> positions.put(partition.partition(), next.offset()));
        if (left() == 0) {
            done.complete(null);
        }
    }
}
