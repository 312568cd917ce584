package io.gregor.prometheus;

import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.replication.Replicas;
import io.gregor.prometheus.internal.RemainingRecords;
import io.gregor.shared.outcome.UnreadRecords;
import io.gregor.shared.outcome.UnreadRecords.Offset;
import io.gregor.shared.outcome.UnreadRecords.Offsets;
import io.gregor.shared.payload.JsonPayload;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's side of {@link UnreadRecords}. Shared: any thread. */
@Component(property = PeerOperation.NAME + "=" + UnreadRecords.OPERATION)
public final class ExhaustedOffsets implements PeerOperation {
    private static final Logger LOGGER = LoggerFactory.getLogger(ExhaustedOffsets.class);

    /** Below the caller's limit, so that it gets at least a part of the answer. */
    private static final long LIMIT_MS = 2_000;

    private final Replicas replicas;

    /** Called by Declarative Services. */
    @Activate
    public ExhaustedOffsets(@Reference Replicas replicas) {
        this.replicas = replicas;
    }

    /** Needs no secret, because the call only reads, and a cluster without a secret needs a status too. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    /** Reads on another thread, because the calling one is interrupted at a stop, which would close the log's file. */
    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        Offsets asked = JsonPayload.read(payload, Offsets.class);
        Offsets found = CompletableFuture.supplyAsync(
                        () -> exhausted(asked),
                        task -> EngineThread.daemon("gregor-log-tail", task).start())
                .join();
        return CompletableFuture.completedFuture(JsonPayload.write(found));
    }

    private Offsets exhausted(Offsets asked) {
        long deadlineMs = Time.SYSTEM.hiResClockMs() + LIMIT_MS;
        return new Offsets(asked.offsets().stream()
                .takeWhile(any -> Time.SYSTEM.hiResClockMs() < deadlineMs)
                .filter(this::isExhausted)
                .toList());
    }

    private boolean isExhausted(Offset one) {
        UnifiedLog log = replicas.log(one.topicPartition()).orElse(null);
        try {
            return log != null
                    && replicas.isLeader(one.topicPartition())
                    && RemainingRecords.areNoneFrom(log, one.offset());
        } catch (IOException | KafkaException fault) {
            LOGGER.debug("a log could not be read: partition={} offset={}", one.topicPartition(), one.offset(), fault);
            return false;
        }
    }
}
