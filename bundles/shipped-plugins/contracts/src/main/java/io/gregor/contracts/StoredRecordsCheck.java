package io.gregor.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.cluster.Topics;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.Rows;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs a contract over the committed records of a topic, as the caller may see them. Shared: the command's thread waits
 * while a thread of the node delivers the records.
 */
final class StoredRecordsCheck {
    /** The shell ends a command after five minutes. */
    private static final int LIMIT_S = 240;

    private static final int EXAMPLES = 20;
    private static final int SHOWN_BYTES = 80;

    private final Contract contract;
    private final Contracts contracts;
    private final Map<TopicPartition, Long> ends;
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();
    private final List<Object[]> examples = new CopyOnWriteArrayList<>();
    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong violating = new AtomicLong();
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    StoredRecordsCheck(
            Contract contract, Contracts contracts, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        this.contract = contract;
        this.contracts = contracts;
        this.ends = ends;
        positions.putAll(starts);
    }

    Map<String, Object> run(CommandCall call, Topics topics, String topic)
            throws InterruptedException, ExecutionException {
        long all = Math.max(1, left());
        Topics.Start start = new Topics.Start(
                positions.entrySet().stream()
                        .collect(Collectors.toMap(one -> one.getKey().partition(), Map.Entry::getValue)),
                true);
        CompletableFuture<Void> following = call.context()
                .map(user -> topics.follow(user, topic, start, this::check))
                .orElseGet(() -> topics.follow(topic, start, this::check));
        try {
            for (int second = 0; second < LIMIT_S && left() > 0; second++) {
                try {
                    CompletableFuture.anyOf(done, following).get(1, TimeUnit.SECONDS);
                } catch (TimeoutException running) {
                    call.progress((100 - 100 * left() / all) + " %: passed=" + passed + " violating=" + violating);
                }
            }
        } finally {
            following.cancel(false);
        }
        return result();
    }

    private long left() {
        return ends.entrySet().stream()
                .mapToLong(end -> Math.max(0, end.getValue() - positions.getOrDefault(end.getKey(), 0L)))
                .sum();
    }

    private void check(ConsumerRecords<byte[], byte[]> records) {
        Contract anonymous = contract.withoutPrincipal();
        for (TopicPartition partition : records.partitions()) {
            records.records(partition).stream()
                    .filter(record -> record.offset() < ends.getOrDefault(partition, 0L))
                    .forEach(record -> check(anonymous, record));
        }
        records.nextOffsets().forEach((partition, next) -> positions.put(partition, next.offset()));
        if (left() == 0) {
            done.complete(null);
        }
    }

    private void check(Contract anonymous, ConsumerRecord<byte[], byte[]> record) {
        Violation violation = anonymous.check(
                new Contract.Content(
                        Utils.wrapNullable(record.key()),
                        Utils.wrapNullable(record.value()),
                        () -> List.of(record.headers().toArray()),
                        ""),
                id -> contracts.schema(id).join(),
                new Budget());
        if (violation == null) {
            passed.incrementAndGet();
        } else if (violating.incrementAndGet() <= EXAMPLES) {
            examples.add(new Object[] {
                record.partition(),
                record.offset(),
                violation.getMessage(),
                new String(record.value(), 0, Math.min(SHOWN_BYTES, record.value().length), UTF_8)
            });
        }
    }

    private Map<String, Object> result() {
        Rows first = new Rows("PART=partition", "OFFSET", "REASON", "VALUE");
        examples.forEach(first::add);
        if (left() > 0) {
            first.note("offsets=" + left() + " were not reached within " + LIMIT_S + " s; choose fewer with --last");
        }
        if (!contract.equals(contract.withoutPrincipal())) {
            first.note("rules about the principal are left out, because the log does not keep it");
        }
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("passed", passed.get());
        result.put("violating", violating.get());
        result.put("unread", left());
        result.put("examples", first);
        return result;
    }
}
