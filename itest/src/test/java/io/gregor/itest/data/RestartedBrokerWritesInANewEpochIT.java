package io.gregor.itest.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a kill, the metadata names the broker as the leader until its session ends. If the log had lost its end, a
 * write in that epoch would reuse offsets that the followers have, and no fetch could detect the divergence.
 */
class RestartedBrokerWritesInANewEpochIT {
    private static final String EXPIRY_INTERVAL = "transaction.abort.timed.out.transaction.cleanup.interval.ms=";

    @TempDir
    Path home;

    @Test
    void abortsAnExpiredTransactionOnlyAfterItsOwnElection() throws Exception {
        try (GregorProcess first = GregorProcess.start(home, EXPIRY_INTERVAL + 3_600_000)) {
            killInATransaction(first);
            List<Integer> before = leaderEpochs();

            try (GregorProcess second = GregorProcess.launch(
                    "server.properties",
                    home,
                    first.port(),
                    first.controllerPort(),
                    EXPIRY_INTERVAL + 50,
                    "gregor.early.fencing.enable=false", // or the session ends before a wrong write could show
                    GregorProcess.SHORT_SESSION,
                    GregorProcess.SHORT_HEARTBEAT)) {
                List<Integer> after = await().atMost(GregorProcess.READY_LIMIT)
                        .failFast(() -> !second.isAlive())
                        .until(this::leaderEpochs, epochs -> epochs.size() > before.size());

                assertThat(after.get(before.size())).isGreaterThan(before.get(before.size() - 1));
            }
        }
    }

    private static void killInATransaction(GregorProcess node) throws Exception {
        DataClients clients = new DataClients(node);
        clients.create("open", 1, Map.of());
        KafkaProducer<String, String> producer =
                clients.producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 1));
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("open", "value")).get();
            node.kill();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    /** The leader epoch of each batch in the transaction coordinator's log. */
    private List<Integer> leaderEpochs() throws IOException {
        List<Integer> epochs = new ArrayList<>();
        try (var files = Files.list(home.resolve("data"))) {
            for (Path partition : files.filter(one -> one.toString().contains("__transaction_state-"))
                    .toList()) {
                byte[] segment = Files.readAllBytes(partition.resolve("00000000000000000000.log"));
                MemoryRecords.readableRecords(ByteBuffer.wrap(segment))
                        .batches()
                        .forEach(batch -> epochs.add(batch.partitionLeaderEpoch()));
            }
        }
        return epochs;
    }
}
