package io.gregor.dispatch.internal.filter;

import io.gregor.dispatch.internal.filter.FilterChain.Stage;
import io.gregor.dispatch.internal.filter.FilteredTopics.Selection;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.RequestNotes;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Chooses the record filters for the direction and the connection of one request. Immutable. */
record RequestRecordFilters(DispatchedRequest request, FilterRegistry registry, FilteredTopics topics)
        implements RecordFilters {
    private static final long BACKOFF_MS = 200;

    boolean isWrite() {
        return request.apiKey() == ApiKeys.PRODUCE.id;
    }

    /** The same after one of the filters has left. */
    RequestRecordFilters current() {
        registry.refresh();
        return new RequestRecordFilters(request, registry, registry.filteredTopics(topics.image()));
    }

    /** The filters that a topic's records pass, in order. */
    List<BoundFilter> of(String topic) {
        List<Stage> stages = topics.of(topic).stages();
        if (stages.isEmpty()) {
            return List.of();
        }
        List<BoundFilter> filters = new ArrayList<>(stages.size());
        for (Stage stage : stages) {
            if (isCalled(stage.filter()) && stage.covers(request.context())) {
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
            if (stage.filter().settings().name().equals(name) && stage.covers(request.context())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean covers(String topic) {
        return !of(topic).isEmpty() || closure(topic) != null;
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
