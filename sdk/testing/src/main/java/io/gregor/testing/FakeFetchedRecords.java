package io.gregor.testing;

import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A consumer's records for unit tests of record filters. It records what the filter does. Owned by the test's thread. */
public final class FakeFetchedRecords extends FakeRecords<FakeFetchedRecords> implements FetchedRecords {
    private final Set<Integer> hidden = new HashSet<>();
    private @Nullable String shareGroup;

    private FakeFetchedRecords(String topic) {
        super(topic);
    }

    /** Creates what an anonymous consumer fetches from a topic without settings. */
    public static FakeFetchedRecords of(String topic, @Nullable String... values) {
        return new FakeFetchedRecords(topic).add(values);
    }

    /** Makes the consumer a member of a share group. */
    public FakeFetchedRecords shareGroup(String id) {
        shareGroup = id;
        return this;
    }

    @Override
    public Optional<String> shareGroup() {
        return Optional.ofNullable(shareGroup);
    }

    @Override
    public void hide(FilteredRecord record) {
        hideFromGroup(record);
        if (shareGroup != null) {
            refuse(Errors.TOPIC_AUTHORIZATION_FAILED, "a record is hidden from one member of a share group");
        }
    }

    @Override
    public void hideFromGroup(FilteredRecord record) {
        hidden.add(indexOf(record));
    }

    @Override
    FakeFetchedRecords self() {
        return this;
    }

    @Override
    ApiKeys api() {
        return shareGroup == null ? ApiKeys.FETCH : ApiKeys.SHARE_FETCH;
    }

    @Override
    boolean isLeftOut(int index) {
        return hidden.contains(index);
    }
}
