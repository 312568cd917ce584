package io.gregor.dispatch.internal.records;

import io.gregor.api.records.WriteOutcome;
import io.gregor.dispatch.internal.filter.FilterLeaderships;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The outcome of one written batch, for the filters that have asked for it. Shared: any thread. */
final class AskedOutcome implements Consumer<CompletionStage<WriteOutcome>> {
    private final CompletableFuture<CompletionStage<WriteOutcome>> coming = new CompletableFuture<>();

    /** A request can end before its append, and a filter must not wait for ever. */
    AskedOutcome(DispatchedRequest request) {
        request.response().onCompleted(() -> accept(CompletableFuture.completedStage(new WriteOutcome.Unknown())));
    }

    /** Returns a stage for one filter. The filter's callbacks do not run on the thread that advances the high watermark. */
    CompletionStage<WriteOutcome> forFilter() {
        return coming.thenCompose(stage -> stage).thenApplyAsync(outcome -> outcome, FilterLeaderships.THREADS);
    }

    @Override
    public void accept(CompletionStage<WriteOutcome> outcome) {
        coming.complete(outcome);
    }

    /** Ends an attempt after which the filters see the same records again, as they do after a producer's retry. */
    void repeat() {
        accept(CompletableFuture.completedStage(new WriteOutcome.Refused(Errors.NOT_ENOUGH_REPLICAS)));
    }
}
