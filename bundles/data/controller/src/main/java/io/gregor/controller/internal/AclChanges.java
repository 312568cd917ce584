package io.gregor.controller.internal;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.authorizer.Authorizer;

/**
 * The common logic of CreateAcls and DeleteAcls. Immutable.
 *
 * @param authorization the controller role's authorization
 * @param metadata the metadata that this controller has applied
 */
public record AclChanges(Authorization authorization, ServedMetadata metadata) {
    /** Returns the authorizer; throws SecurityDisabledException if there is none. */
    public Authorizer authorizer() {
        return authorization
                .authorizer()
                .orElseThrow(() -> new SecurityDisabledException("No Authorizer is configured."));
    }

    /** All results, in their order. */
    public static <T> CompletableFuture<List<T>> all(Collection<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures = new ArrayList<>();
        stages.forEach(stage -> futures.add(stage.toCompletableFuture()));
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Completes with the results once the image contains the change. A timeout is not an error, because the change is
     * already stored.
     */
    public <T> CompletionStage<T> whenApplied(
            T results, Collection<AclBinding> changed, Predicate<MetadataImage> condition) {
        return changed.isEmpty()
                ? CompletableFuture.completedFuture(results)
                : metadata.await(condition, AclConditions.LIMIT_MS).handle((applied, late) -> results);
    }
}
