package io.gregor.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/**
 * What written and fetched records have in common. They belong to partition 0, and their offsets begin at 0. Owned by
 * the test's thread.
 *
 * @param <S> the subclass
 */
abstract class FakeRecords<S extends FakeRecords<S>> implements FilteredRecords {
    final FakeSuspension suspension = new FakeSuspension();
    private final List<FakeRecord> records = new ArrayList<>();
    private final TopicPartition partition;
    private KafkaPrincipal principal = KafkaPrincipal.ANONYMOUS;
    private String clientId = "client";
    private AbstractConfig settings = new AbstractConfig(new ConfigDef(), Map.of(), false);
    private @Nullable Errors refusal;

    FakeRecords(String topic) {
        partition = new TopicPartition(topic, 0);
    }

    abstract S self();

    abstract ApiKeys api();

    /** Whether the filter has refused or hidden the record at this index. */
    abstract boolean isLeftOut(int index);

    /** The error that follows from what the filter has done with single records. */
    @Nullable
    Errors impliedRefusal() {
        return null;
    }

    int baseSequence() {
        return -1;
    }

    /** Adds a record for each value, as UTF-8 and without a key; null is a tombstone. */
    public final S add(@Nullable String... values) {
        for (String value : values) {
            add(new ProducerRecord<>(partition.topic(), value));
        }
        return self();
    }

    /** Adds the key, value, timestamp and headers of a record. Key and value are strings, byte arrays or null. */
    public final S add(ProducerRecord<?, ?> record) {
        records.add(new FakeRecord(records.size(), this::baseSequence, record));
        return self();
    }

    /** Makes {@code User:name} the client's principal, in place of the anonymous one. */
    public final S user(String name) {
        principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
        return self();
    }

    /** Gives the client this id, in place of {@code client}. */
    public final S clientId(String id) {
        clientId = id;
        return self();
    }

    /**
     * Gives the topic these values and the defaults of the other keys.
     *
     * @param owner defines and checks the keys; usually the filter
     * @throws org.apache.kafka.common.config.ConfigException if the owner refuses them, or does not define a plugin's key
     */
    public final S settings(TopicSettings owner, Map<String, String> values) {
        ConfigDef keys = owner.topicSettings();
        for (String key : values.keySet()) {
            if ((key.startsWith("filter.") || key.startsWith("plugin."))
                    && !keys.names().contains(key)) {
                throw new ConfigException("key=" + key + " must be one of " + keys.names());
            }
        }
        AbstractConfig proposed = new AbstractConfig(keys, values, false);
        owner.checkTopic(partition.topic(), proposed);
        settings = proposed;
        return self();
    }

    @Override
    public final AbstractConfig settings() {
        return settings;
    }

    /** Whether the filter let all records pass unchanged. */
    public final boolean hasPassed() {
        return refusal() == null
                && passed().size() == records.size()
                && records.stream().noneMatch(FakeRecord::isChanged);
    }

    /** The records that the log or the consumer gets, with the filter's changes; none after a refusal. */
    public final List<FilteredRecord> passed() {
        return refusal() != null
                ? List.of()
                : List.copyOf(records.stream()
                        .filter(record -> !isLeftOut((int) record.offset()))
                        .toList());
    }

    /** The values of {@link #passed} as UTF-8, with null for a tombstone. */
    public final List<@Nullable String> values() {
        List<@Nullable String> values = new ArrayList<>();
        for (FilteredRecord record : passed()) {
            ByteBuffer value = record.value();
            values.add(value == null ? null : UTF_8.decode(value).toString());
        }
        return values;
    }

    /** The error that the client gets for the partition; null if there is none. */
    public final @Nullable Errors refusal() {
        suspension.checkEnded();
        return refusal == null ? impliedRefusal() : refusal;
    }

    @Override
    public final void refuse(Errors error, String reason) {
        if (error == Errors.NONE) {
            throw new IllegalArgumentException("error=NONE refuses nothing");
        }
        refusal = error;
    }

    @Override
    public final TopicPartition partition() {
        return partition;
    }

    @Override
    public final RequestContext context() {
        RequestHeader header = new RequestHeader(api(), api().latestVersion(), clientId, 7);
        return FakeRequest.context(header, "PLAINTEXT", principal, SecurityProtocol.PLAINTEXT);
    }

    @Override
    public final Iterator<FilteredRecord> iterator() {
        return List.<FilteredRecord>copyOf(records).iterator();
    }

    /** Records what the filter waits for. The callback runs only in {@link #resume}. */
    @Override
    public final <T> void suspend(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        suspension.begin(result, timeout, then);
    }

    /** Whether the filter has suspended, and its callback has not run yet. */
    public final boolean isSuspended() {
        return suspension.isWaiting();
    }

    /**
     * Waits for the filter's results and runs its callbacks on this thread, until it no longer suspends.
     *
     * @throws java.util.concurrent.CompletionException if a result fails or is late; a node then applies {@code filter_fails}
     */
    public final void resume() {
        suspension.resume(Runnable::run);
    }

    final int indexOf(FilteredRecord record) {
        int index = records.indexOf(record);
        if (index < 0) {
            throw new IllegalArgumentException("the record is not one of these: offset=" + record.offset());
        }
        return index;
    }

    final S emptied() {
        records.clear();
        return self();
    }
}
