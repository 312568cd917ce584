package io.gregor.shell.workbench.topic;

import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.brokers.Offsets;
import io.gregor.shell.internal.output.Details;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;

/**
 * Tells what has become of an acknowledged record. A record that a filter drops gets an offset too, so only the log shows whether the
 * record is stored. Immutable.
 *
 * @param writer the user who has written the record; null for the broker's principal
 */
public record WrittenRecord(
        TopicImage topic,
        int partition,
        long offset,
        long timestamp,
        @Nullable RequestContext writer) {
    private static final int NEWEST_LETTERS = 100;
    private static final int LETTER_BYTES = 1024 * 1024;

    /** Asks the leader. The write has succeeded, so a failure of this question is no failure of the command. */
    public Details describe(BrokerCalls calls) {
        boolean isStored;
        try {
            isStored = isStored(calls);
        } catch (IllegalArgumentException unanswered) {
            return result("written, unless a record filter has dropped it: " + unanswered.getMessage(), null);
        }
        if (isStored) {
            return result("written", true);
        }
        return result("is not stored: " + deadLetter(calls).orElse("a record filter has dropped the record"), false);
    }

    private Details result(String fate, @Nullable Boolean isStored) {
        return Details.message("topic=" + topic.name() + " partition=" + partition + " offset=" + offset + " " + fate)
                .with("topic", topic.name())
                .with("partition", partition)
                .with("offset", offset)
                .with("stored", isStored);
    }

    private boolean isStored(BrokerCalls calls) {
        return records(new Fetches(calls, topic, null).stored(partition, offset, 1))
                .anyMatch(record -> record.offset() == offset);
    }

    private Optional<String> deadLetter(BrokerCalls calls) {
        return TopicUse.deadLetterTopic(calls.image(), topic.name())
                .map(name -> calls.image().topics().getTopic(name))
                .map(letters -> reason(calls, letters)
                        .map(reason -> "it is a dead letter in topic=" + letters.name() + ": " + Printable.of(reason))
                        .orElse("a record filter has dropped the record; if it breaks the contract, it is in topic="
                                + letters.name()));
    }

    private Optional<String> reason(BrokerCalls calls, TopicImage letters) {
        Fetches fetches = new Fetches(calls, letters, null);
        try {
            var firsts = Offsets.first(calls, Topics.partitions(letters));
            return Offsets.end(calls, Topics.partitions(letters)).entrySet().stream()
                    .flatMap(end -> records(fetches.stored(
                            end.getKey().partition(),
                            Math.max(firsts.getOrDefault(end.getKey(), 0L), end.getValue() - NEWEST_LETTERS),
                            LETTER_BYTES)))
                    .map(WrittenRecord::headers)
                    .filter(this::isOfThisRecord)
                    .findFirst()
                    .map(headers -> headers.get("contract.reason"));
        } catch (IllegalArgumentException unanswered) {
            return Optional.empty();
        }
    }

    private boolean isOfThisRecord(Map<String, String> letter) {
        return String.valueOf(timestamp).equals(letter.get("contract.timestamp"))
                && String.valueOf(partition).equals(letter.get("contract.partition"))
                && (writer == null || writer.principal.toString().equals(letter.get("contract.principal")));
    }

    private static Map<String, String> headers(Record letter) {
        return Arrays.stream(letter.headers())
                .filter(header -> header.value() != null)
                .collect(Collectors.toMap(Header::key, header -> Utils.utf8(header.value()), (_, last) -> last));
    }

    private static Stream<Record> records(MemoryRecords fetched) {
        return StreamSupport.stream(fetched.batches().spliterator(), false)
                .filter(batch -> RecordSizes.fits(batch, BufferSupplier.NO_CACHING))
                .flatMap(batch -> StreamSupport.stream(batch.spliterator(), false));
    }
}
