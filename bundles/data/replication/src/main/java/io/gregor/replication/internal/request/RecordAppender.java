package io.gregor.replication.internal.request;

import io.gregor.api.records.WriteOutcome;
import io.gregor.internal.replication.ProducerLimit.ReachedException;
import io.gregor.internal.replication.Replicas.AppendListener;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.replication.internal.partition.BrokerContext;
import io.gregor.replication.internal.partition.ClosedSegments;
import io.gregor.replication.internal.partition.FirstAppends;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.PartitionAppends;
import io.gregor.replication.internal.partition.Partitions;
import io.gregor.replication.internal.partition.Purgatories;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.LogAppendResult;
import org.apache.kafka.server.LogAppendResult.LogAppendSummary;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.purgatory.DelayedProduce;
import org.apache.kafka.server.purgatory.DelayedProduce.PartitionStatusValidator;
import org.apache.kafka.server.purgatory.DelayedProduce.ProducePartitionStatus;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LeaderHwChange;
import org.apache.kafka.storage.internals.log.LogAppendInfo;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.log.VerificationGuard;
import org.apache.kafka.storage.log.metrics.BrokerTopicMetrics;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends records to local leaders. Responds to the producer first, then completes delayed fetches with no partition
 * lock held. Shared: any thread.
 */
public final class RecordAppender {
    private static final Logger LOGGER = LoggerFactory.getLogger(RecordAppender.class);
    private static final short ACKS_ALL = -1;

    /** Not a throttle time, which does not slow down an application that opens a connection for each producer. */
    private static final long REFUSAL_DELAY_MS = 500;

    private static final AppendListener NO_CLIENT = responses -> {};

    private final Purgatories purgatories;
    private final Partitions partitions;
    private final LogManager logs;
    private final BrokerTopicStats topicStats;
    private final FirstAppends firstAppends;
    private final RefusedBatches refused = new RefusedBatches();

    public RecordAppender(BrokerContext broker, Partitions partitions) {
        this.purgatories = broker.purgatories();
        this.partitions = partitions;
        this.logs = broker.logs().manager();
        this.topicStats = broker.logs().topicStats();
        this.firstAppends = new FirstAppends(partitions, broker.logs().scheduler());
    }

    /** Appends a producer's records, and responds when they are acknowledged. */
    public void append(
            short requiredAcks,
            long timeoutMs,
            boolean internalTopicsAllowed,
            AppendOrigin origin,
            List<PartitionRecords> records,
            RequestLocal local,
            AppendListener done) {
        if (requiredAcks < ACKS_ALL || requiredAcks > 1) {
            done.acknowledged(ProduceResponses.invalidAcks(records.size()));
            return;
        }
        firstAppends.prepare(records);
        List<LogAppendResult> results = new ArrayList<>(records.size());
        List<PartitionResponse> responses = new ArrayList<>(records.size());
        Acknowledgements acks = new Acknowledgements(partitions);
        boolean isAcknowledged = true;
        boolean isAppended = false;
        for (PartitionRecords one : records) {
            LogAppendResult result = appendOne(
                    one,
                    requiredAcks,
                    internalTopicsAllowed,
                    origin,
                    local,
                    done,
                    requiredAcks == ACKS_ALL || one.watcher() != null ? acks : null);
            isAppended |= result.exception().isEmpty();
            done.checked(result.logAppendSummary().recordValidationStats());
            results.add(result);
            responses.add(ProduceResponses.of(result));
            isAcknowledged &= requiredAcks != ACKS_ALL || isAcknowledged(acks, one.partition(), result);
        }
        try {
            for (int i = 0; i < results.size(); i++) {
                PartitionRecords one = records.get(i);
                if (one.watcher() != null) {
                    one.watcher().accept(outcome(acks, timeoutMs, one, results.get(i)));
                }
            }
            if (!isAppended && results.stream().anyMatch(RecordAppender::isBeyondLimit)) {
                purgatories.delayProduce(REFUSAL_DELAY_MS, () -> Purgatories.respond(done::acknowledged, responses));
            } else if (isAcknowledged) {
                done.acknowledged(responses);
            } else {
                await(acks, timeoutMs, records, results, responses, done);
            }
        } finally {
            for (int i = 0; i < results.size(); i++) {
                wakeUp(records.get(i).partition(), results.get(i));
            }
        }
    }

    /** Appends without waiting for followers. */
    public Map<TopicIdPartition, LogAppendResult> appendToLeaders(
            short requiredAcks,
            boolean internalTopicsAllowed,
            AppendOrigin origin,
            Map<TopicIdPartition, MemoryRecords> records,
            RequestLocal local,
            Map<TopicPartition, VerificationGuard> guards,
            short transactionVersion) {
        Map<TopicIdPartition, LogAppendResult> results = new HashMap<>();
        records.forEach((partition, batch) -> results.put(
                partition,
                appendOne(
                        new PartitionRecords(
                                partition,
                                batch,
                                guards.getOrDefault(partition.topicPartition(), VerificationGuard.SENTINEL),
                                transactionVersion,
                                null),
                        requiredAcks,
                        internalTopicsAllowed,
                        origin,
                        local,
                        NO_CLIENT,
                        null)));
        results.forEach(this::wakeUp);
        return results;
    }

    private LogAppendResult appendOne(
            PartitionRecords one,
            short requiredAcks,
            boolean internalTopicsAllowed,
            AppendOrigin origin,
            RequestLocal local,
            AppendListener client,
            @Nullable Acknowledgements acks) {
        TopicIdPartition target = one.partition();
        MemoryRecords records = one.records();
        BrokerTopicMetrics topic = topicStats.topicStats(target.topic());
        BrokerTopicMetrics all = topicStats.allTopicsStats();
        topic.totalProduceRequestRate().mark();
        all.totalProduceRequestRate().mark();
        try {
            if (!internalTopicsAllowed && Topic.isInternal(target.topic())) {
                throw new InvalidTopicException("Cannot append to internal topic " + target.topic());
            }
            Partition partition = partitions.require(target);
            if (acks != null) {
                acks.beforeAppend(partition);
            }
            LogAppendSummary appended = PartitionAppends.append(partition, one, origin, requiredAcks, local, client);
            markAppended(topic, records, appended);
            markAppended(all, records, appended);
            return new LogAppendResult(appended, Optional.empty(), false);
        } catch (RuntimeException e) {
            RuntimeException fault = ClosedSegments.errorOf(logs, target.topicPartition(), e);
            return failed(target, records, refused.errorOf(target, records, fault));
        }
    }

    private static void markAppended(BrokerTopicMetrics stats, MemoryRecords records, LogAppendSummary appended) {
        stats.bytesInRate().mark(records.sizeInBytes());
        long messages = appended.lastOffset() - appended.firstOffset() + 1;
        if (messages > 0 && appended.firstOffset() >= 0) {
            stats.messagesInRate().mark(messages);
        }
        int converted = appended.recordValidationStats().numRecordsConverted();
        if (converted > 0) {
            stats.produceMessageConversionsRate().mark(converted);
        }
    }

    private LogAppendResult failed(TopicIdPartition target, MemoryRecords records, RuntimeException fault) {
        if (fault instanceof RecordValidationException invalid) {
            long start = countFailure(target, records, invalid.invalidException());
            LogAppendInfo info = LogAppendInfo.unknownLogAppendInfoWithAdditionalInfo(start, invalid.recordErrors());
            return new LogAppendResult(
                    LogAppendSummary.fromAppendInfo(info), Optional.of(invalid.invalidException()), true);
        }
        if (isExpected(fault)) {
            return new LogAppendResult(
                    LogAppendSummary.fromAppendInfo(LogAppendInfo.UNKNOWN_LOG_APPEND_INFO), Optional.of(fault), false);
        }
        long start = countFailure(target, records, fault);
        LogAppendInfo info = LogAppendInfo.unknownLogAppendInfoWithLogStartOffset(start);
        return new LogAppendResult(
                LogAppendSummary.fromAppendInfo(info), Optional.of(fault), fault instanceof ReachedException);
    }

    private static boolean isBeyondLimit(LogAppendResult result) {
        return result.exception().orElse(null) instanceof ReachedException;
    }

    /** Errors that occur in normal operation are not counted as failed requests. */
    private static boolean isExpected(RuntimeException fault) {
        return fault instanceof UnknownTopicOrPartitionException
                || fault instanceof NotLeaderOrFollowerException
                || fault instanceof RecordTooLargeException
                || fault instanceof RecordBatchTooLargeException
                || fault instanceof CorruptRecordException
                || fault instanceof KafkaStorageException
                || fault instanceof UnknownTopicIdException
                || fault instanceof InvalidUpdateVersionException
                || fault instanceof InvalidTopicException;
    }

    private long countFailure(TopicIdPartition target, MemoryRecords records, RuntimeException fault) {
        topicStats.topicStats(target.topic()).failedProduceRequestRate().mark();
        topicStats.allTopicsStats().failedProduceRequestRate().mark();
        if (fault instanceof ApiException || !ReadableBatches.areReadable(records)) {
            LOGGER.debug("append refused: partition={} reason={}", target, fault.getMessage());
        } else {
            LOGGER.error("append failed: partition={}", target, fault);
        }
        Partition partition = partitions.online(target.topicPartition());
        UnifiedLog log = partition == null ? null : partition.log();
        return log == null ? ProduceResponse.INVALID_OFFSET : log.logStartOffset();
    }

    /** Waits for the followers as acks=all does, whatever the producer waits for. A failing disk may have taken a part of the batch. */
    private CompletionStage<WriteOutcome> outcome(
            Acknowledgements acks, long timeoutMs, PartitionRecords records, LogAppendResult result) {
        if (result.exception().isPresent()) {
            boolean isUnknown =
                    result.error() == Errors.KAFKA_STORAGE_ERROR || result.error() == Errors.UNKNOWN_SERVER_ERROR;
            return CompletableFuture.completedStage(
                    isUnknown ? new WriteOutcome.Unknown() : new WriteOutcome.Refused(result.error()));
        }
        CompletableFuture<WriteOutcome> outcome = new CompletableFuture<>();
        await(
                acks,
                timeoutMs,
                List.of(records),
                List.of(result),
                List.of(ProduceResponses.of(result)),
                settled -> outcome.complete(
                        settled.getFirst().error == Errors.NONE
                                ? new WriteOutcome.Committed(settled.getFirst().baseOffset)
                                : new WriteOutcome.Unknown()));
        return outcome;
    }

    private static boolean isAcknowledged(Acknowledgements acks, TopicIdPartition target, LogAppendResult result) {
        return result.exception().isPresent()
                || isSettled(acks.validate(target.topicPartition(), requiredOffset(result)));
    }

    private static boolean isSettled(PartitionStatusValidator.Result state) {
        return state.hasEnough() && state.error() == Errors.NONE;
    }

    private static long requiredOffset(LogAppendResult result) {
        return result.logAppendSummary().lastOffset() + 1;
    }

    /** The records are in the log, and the delayed operation must not keep them on the heap. */
    private void await(
            Acknowledgements acks,
            long timeoutMs,
            List<PartitionRecords> records,
            List<LogAppendResult> results,
            List<PartitionResponse> responses,
            AppendListener done) {
        Map<TopicIdPartition, ProducePartitionStatus> states = new LinkedHashMap<>();
        List<TopicIdPartition> targets = new ArrayList<>(records.size());
        List<TopicPartitionOperationKey> keys = new ArrayList<>(records.size());
        for (int i = 0; i < records.size(); i++) {
            TopicIdPartition target = records.get(i).partition();
            states.put(target, new ProducePartitionStatus(requiredOffset(results.get(i)), responses.get(i)));
            targets.add(target);
            keys.add(new TopicPartitionOperationKey(target));
        }
        purgatories
                .produces()
                .tryCompleteElseWatch(
                        new DelayedProduce(timeoutMs, states, acks, settled -> {
                            ProduceResponses.copyErrorsToRepeated(targets, responses, settled);
                            Purgatories.respond(done::acknowledged, responses);
                        }),
                        keys);
    }

    private void wakeUp(TopicIdPartition target, LogAppendResult result) {
        LeaderHwChange change = result.logAppendSummary().leaderHwChange();
        if (change == LeaderHwChange.NONE) {
            return;
        }
        Partition partition = partitions.find(target.topicPartition());
        if (partition == null) {
            return;
        }
        purgatories.logChanged(partition.key());
        if (change == LeaderHwChange.INCREASED) {
            purgatories.highWatermarkMoved(partition.key());
        } else {
            purgatories.logEndMoved(partition.key());
        }
    }
}
