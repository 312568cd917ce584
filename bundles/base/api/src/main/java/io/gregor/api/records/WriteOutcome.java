package io.gregor.api.records;

import org.apache.kafka.common.protocol.Errors;

/** What has become of a written batch; see {@link WrittenRecords#outcome}. Immutable. */
public sealed interface WriteOutcome {
    /**
     * The batch is below the high watermark, whatever the producer's {@code acks} are. A transaction may still abort its records.
     *
     * @param baseOffset the offset of the batch, to which a record adds its {@linkplain FilteredRecord#offset index}. For the retry of an
     *     idempotent producer, it is the offset of the first attempt
     */
    record Committed(long baseOffset) implements WriteOutcome {}

    /**
     * This attempt has stored nothing. The producer may send the records again.
     *
     * @param error why a filter or the log has refused the batch
     */
    record Refused(Errors error) implements WriteOutcome {}

    /** The batch may or may not be committed, for example because the followers were late or another broker leads now. */
    record Unknown() implements WriteOutcome {}
}
