package io.gregor.contracts;

import io.gregor.api.TopicSettings;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.Topics;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordDecoder;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.contracts.Contracts.Verdict;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.Violation;
import io.gregor.rules.Names;
import io.gregor.rules.Tally;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Checks the records that producers send, and the contracts that operators set. A {@link Budget} bounds its work, so the
 * node's own budgets are wide: one producer's heavy batches must not disable it for all. Shared: any thread.
 */
@Component
@FiltersRecords(
        filter_name = ContractKeys.FILTER,
        filter_brief = true,
        filter_time_ms = 25_000,
        filter_limit_ms = 25_000,
        filter_allocated_bytes = 1L << 36)
public final class ContractFilter implements RecordFilter, TopicSettings, RecordDecoder {
    private final Contracts contracts;
    private final ClusterMetadata metadata;
    private final DeadLetters deadLetters;

    @Activate
    public ContractFilter(
            @Reference Contracts contracts, @Reference ClusterMetadata metadata, @Reference Topics topics) {
        this.contracts = contracts;
        this.metadata = metadata;
        this.deadLetters = new DeadLetters(topics, metadata);
    }

    @Override
    public void filterWrite(WrittenRecords records) {
        CompletableFuture<Contract> compiled = contracts.compiled(records.settings());
        if (compiled.isDone() && !compiled.isCompletedExceptionally()) {
            new BatchCheck(records, compiled.join(), contracts, deadLetters).proceed();
        } else if (ContractKeys.mode(records.settings()) != Mode.OBSERVE) {
            records.suspend(
                    compiled, BatchCheck.WAIT, contract -> new BatchCheck(records, contract, contracts, deadLetters)
                            .proceed());
        } else if (compiled.isDone()) {
            countUnchecked(records, Utils.toList(records).size());
        } else {
            records.suspend(
                    compiled.handle((contract, fault) -> Optional.ofNullable(contract))
                            .completeOnTimeout(Optional.empty(), BatchCheck.WAIT.toMillis() / 2, TimeUnit.MILLISECONDS),
                    BatchCheck.WAIT,
                    found -> found.ifPresentOrElse(
                            contract -> new BatchCheck(records, contract, contracts, deadLetters).proceed(),
                            () -> countUnchecked(records, Utils.toList(records).size())));
        }
    }

    @Override
    public boolean passesUnread(WrittenRecords batch, int count) {
        boolean observes = ContractKeys.mode(batch.settings()) == Mode.OBSERVE;
        if (observes) {
            countUnchecked(batch, count);
        }
        return observes;
    }

    private void countUnchecked(WrittenRecords records, int count) {
        String topic = records.partition().topic();
        Tally.Counts<Verdict> client = contracts
                .tally()
                .own()
                .of(topic, Names.principal(records.context()), records.context().clientId());
        contracts.count(client, topic, Verdict.UNCHECKED, count);
        client.example("a batch of " + count + " records could not be checked");
    }

    @Override
    public ConfigDef topicSettings() {
        return ContractKeys.DEFINITION;
    }

    @Override
    public void checkTopic(String topic, AbstractConfig proposed) {
        try {
            if (contracts.compiled(proposed).join().mode() == Mode.DEAD_LETTER) {
                deadLetters.check(topic, proposed);
            }
        } catch (CompletionException wrong) {
            throw new ConfigException(Errors.maybeUnwrapException(wrong).getMessage());
        }
    }

    @Override
    public Optional<String> decode(String topic, boolean isKey, ByteBuffer bytes, List<Header> headers) {
        try {
            return metadata.settings(DeadLetterGuard.source(metadata, topic).orElse(topic), ContractKeys.DEFINITION)
                    .map(settings -> contracts.compiled(settings).join())
                    .map(contract -> isKey ? contract.key() : contract.value())
                    .filter(Part::isRequired)
                    .map(part -> part.whole()
                            .read(
                                    bytes,
                                    () -> headers,
                                    id -> contracts.schema(id).join(),
                                    new Budget())
                            .toString());
        } catch (Violation unreadable) {
            return Optional.empty();
        }
    }
}
