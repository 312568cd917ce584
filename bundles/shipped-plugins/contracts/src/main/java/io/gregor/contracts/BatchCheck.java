package io.gregor.contracts;

import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.WrittenRecords;
import io.gregor.contracts.Contracts.Verdict;
import io.gregor.contracts.format.Budget;
import io.gregor.contracts.format.CompiledSchema;
import io.gregor.contracts.format.Violation;
import io.gregor.contracts.registry.SchemaId;
import io.gregor.rules.Names;
import io.gregor.rules.Tally;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Checks one batch, and pauses at a record whose schema must be fetched. Handed from thread to thread with the request. */
final class BatchCheck {
    static final Duration WAIT = Duration.ofSeconds(20);

    /** Below the look-ups of a subject, so that a batch of invented ids gets its verdict. */
    private static final int MAX_SCHEMAS = 30;

    private final WrittenRecords records;
    private final Contract contract;
    private final Contracts contracts;
    private final DeadLetters deadLetters;
    private final String principal;
    private final Iterator<FilteredRecord> unseen;
    private final Budget budget = new Budget();
    private final Map<SchemaId, CompletableFuture<CompiledSchema>> schemas = new HashMap<>();
    private final Map<FilteredRecord, Violation> bad = new LinkedHashMap<>();
    private int passed;
    private int unchecked;
    private @Nullable String failure;

    /** Ends the check of a record whose schema is not at hand. */
    private static final class Pending extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** Null if the batch has too many. */
        private final transient @Nullable CompletableFuture<CompiledSchema> schema;

        Pending(@Nullable CompletableFuture<CompiledSchema> schema) {
            super(null, null, false, false);
            this.schema = schema;
        }
    }

    BatchCheck(WrittenRecords records, Contract contract, Contracts contracts, DeadLetters deadLetters) {
        this.records = records;
        this.contract = contract;
        this.contracts = contracts;
        this.deadLetters = deadLetters;
        this.principal = Names.principal(records.context());
        this.unseen = records.iterator();
    }

    void proceed() {
        while (unseen.hasNext()) {
            if (!check(unseen.next())) {
                return;
            }
        }
        count();
        if (bad.isEmpty() || contract.mode() == Mode.OBSERVE) {
            return;
        }
        if (contract.mode() == Mode.DEAD_LETTER && !records.isTransactional()) {
            deadLetters.divert(records, bad, this::reject);
        } else {
            reject("");
        }
    }

    /** Returns whether to go on with the next record. */
    private boolean check(FilteredRecord record) {
        if (!budget.nextRecord()) {
            return putOff(record, null);
        }
        try {
            Violation violation = contract.check(
                    new Contract.Content(record.key(), record.value(), record::headers, principal),
                    this::schema,
                    budget);
            if (violation == null) {
                passed++;
            } else {
                bad.put(record, violation);
            }
            return true;
        } catch (Pending pending) {
            return putOff(record, pending.schema);
        } catch (RuntimeException | LinkageError | StackOverflowError fault) {
            if (contract.mode() != Mode.OBSERVE) {
                throw fault;
            }
            failure = fault.getClass().getName(); // its message could quote the record
            return putOff(record, null);
        }
    }

    private CompiledSchema schema(SchemaId id) {
        CompletableFuture<CompiledSchema> schema =
                schemas.size() < MAX_SCHEMAS ? schemas.computeIfAbsent(id, contracts::schema) : schemas.get(id);
        if (schema == null || !schema.isDone() || schema.isCompletedExceptionally()) {
            throw new Pending(schema);
        }
        return schema.join();
    }

    private boolean putOff(FilteredRecord record, @Nullable CompletableFuture<CompiledSchema> until) {
        if (contract.mode() == Mode.OBSERVE) {
            unchecked++;
            return true;
        }
        if (until == null) {
            records.refuse(
                    Errors.MESSAGE_TOO_LARGE,
                    "the batch takes too much work, or names more than " + MAX_SCHEMAS
                            + " schemas; send smaller batches");
        } else {
            records.suspend(until, WAIT, found -> {
                if (check(record)) {
                    proceed();
                }
            });
        }
        return false;
    }

    private void count() {
        String topic = records.partition().topic();
        Tally.Counts<Verdict> client =
                contracts.tally().own().of(topic, principal, records.context().clientId());
        contracts.count(client, topic, Verdict.PASSED, passed);
        contracts.count(client, topic, Verdict.VIOLATING, bad.size());
        contracts.count(client, topic, Verdict.UNCHECKED, unchecked);
        if (!bad.isEmpty()) {
            client.example(bad.values().iterator().next().reason());
        } else if (failure != null) {
            client.example("the check failed with " + failure);
        }
    }

    private void reject(String remark) {
        bad.forEach((record, violation) -> records.refuse(
                record,
                "record " + record.offset() + " breaks the contract of "
                        + records.partition().topic() + ": " + violation.getMessage() + remark));
    }
}
