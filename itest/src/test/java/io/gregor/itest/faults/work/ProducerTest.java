package io.gregor.itest.faults.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.faults.Testbed;
import io.gregor.testkit.history.Columns;
import io.gregor.testkit.history.Findings;
import io.gregor.testkit.history.History;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProducerTest {
    private CompletableFuture<Long> outcome = new CompletableFuture<>();

    @Test
    void failsWithALaterRecordWhileTheOldestIsNeverReported(@TempDir Path directory) {
        try (Columns columns = new Columns(directory.resolve("history"))) {
            Findings findings = new Findings((check, evidence) -> {});
            History history = new History(columns, findings, () -> 0);
            Work work = new Work(returning(Testbed.class, () -> 1L), history, findings, new Meter(() -> 0));
            Producer producer = new Producer(
                    new IdempotentWrites(Client.Library.LIBRDKAFKA, work, 1),
                    returning(Client.class, () -> outcome),
                    false);

            producer.send(Topics.RECORDS.get(0), 0);
            assertThat(producer.collect()).isFalse();
            outcome = CompletableFuture.failedFuture(new KafkaException("fatal"));
            producer.send(Topics.RECORDS.get(1), 0);

            assertThatThrownBy(producer::collect).hasRootCauseMessage("fatal");
        }
    }

    private static <T> T returning(Class<T> type, Supplier<Object> result) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> result.get()));
    }
}
