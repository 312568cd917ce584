package io.gregor.dispatch.internal.filter;

import io.gregor.dispatch.internal.filter.FilterChain.Stage;
import io.gregor.dispatch.internal.filter.FilteredTopics.Selection;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.RequestNotes;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/** Chooses the record filters for the direction and the connection of one request. Immutable. */
record RequestRecordFilters(
        DispatchedRequest request, RequestContext client, FilterRegistry registry, FilteredTopics topics)
        implements RecordFilters {
    private static final long BACKOFF_MS = 200;

    boolean isWrite() {
        return request.apiKey() == ApiKeys.PRODUCE.id;
    }

    /** The same after one of the filters has left. */
    RequestRecordFilters current() {
        registry.refresh();
        return new RequestRecordFilters(request, client, registry, registry.filteredTopics(topics.image()));
    }

    @Override
    public RecordFilters readBy(RequestContext reader) {
        return new RequestRecordFilters(request, reader, registry, topics);
    }

    /** The filters that a topic's records pass, in order. */
    List<BoundFilter> of(String topic) {
        List<Stage> stages = topics.of(topic).stages();
        if (stages.isEmpty()) {
            return List.of();
        }
        List<BoundFilter> filters = new ArrayList<>(stages.size());
        for (Stage stage : stages) {
            if (isCalled(stage.filter()) && stage.covers(client)) {
                filters.add(isWrite() ? filters.size() : 0, stage.filter());
            }
        }
        return filters;
    }

    boolean isCalled(BoundFilter filter) {
        return isWrite() ? filter.seesRequests() : filter.seesResponses();
    }

    /** Why the topic is not served, whatever its filters would say; null if it is. */
    @Nullable
    String closure(String topic) {
        Selection selection = topics.of(topic);
        for (String name : selection.needed()) {
            if (!has(selection, name)) {
                return registry.missing().report(topic, name);
            }
        }
        RequestNotes notes = request.notes();
        return notes == null ? null : notes.closure(topic);
    }

    private boolean has(Selection selection, String name) {
        for (Stage stage : selection.stages()) {
            if (stage.filter().settings().name().equals(name) && stage.covers(client)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean covers(String topic) {
        return !of(topic).isEmpty() || closure(topic) != null;
    }

    /** kafkajs spins on a response of empty batches, and kafka-python 2.0.2 throws. Neither tells its software. */
    @Override
    public boolean needsBridge(String topic, Records fetched) {
        if (request.apiKey() != ApiKeys.FETCH.id
                || fetched.sizeInBytes() == 0
                || topics.of(topic).stages().isEmpty()
                || !client.clientInformation.equals(ClientInformation.EMPTY)) {
            return false;
        }
        try {
            Iterator<? extends RecordBatch> batches = fetched.batches().iterator();
            return batches.hasNext() && Objects.equals(batches.next().countOrNull(), 0);
        } catch (KafkaException foundWhenItIsSent) {
            return false;
        }
    }

    @Override
    public boolean areBrief(String topic) {
        for (BoundFilter filter : of(topic)) {
            if (!filter.isBrief()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean isUnavailable(String topic) {
        return closure(topic) != null
                || of(topic).stream()
                        .anyMatch(filter -> filter.settings().isClosed()
                                && filter.circuitBreaker().reason() != null);
    }

    @Override
    public void filter(List<Batches> partitions, Consumer<List<Batches>> done) {
        new RecordExecution(this, partitions, done).start();
    }

    @Override
    public void afterBackoff(Runnable work) {
        registry.waits().timer().after(BACKOFF_MS, () -> request.later(work));
    }
}
