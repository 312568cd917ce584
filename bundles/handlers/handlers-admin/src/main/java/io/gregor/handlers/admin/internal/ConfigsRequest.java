package io.gregor.handlers.admin.internal;

import io.gregor.shared.admin.SettingChange;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * A common view of AlterConfigs and IncrementalAlterConfigs requests. Immutable.
 *
 * @param <R> the API's resource class; compared by identity, because a request may contain equal resources
 */
public interface ConfigsRequest<R> {
    /** The resources, in the order of the request. */
    Collection<R> resources();

    /** Whether everything is validated and nothing stored. */
    boolean isDryRun();

    /** Whether the API can change log levels. */
    boolean takesLogLevels();

    /** The change of a resource. */
    ResourceChange change(R resource);

    /**
     * Returns the new value of each changed broker setting, or null for a deleted one.
     *
     * @param stored the values currently stored for the broker, or for all brokers
     * @throws org.apache.kafka.common.errors.ApiException if a setting does not support the requested operation
     */
    Map<String, @Nullable String> values(R resource, Map<String, String> stored);

    /** Returns a copy of the request that contains only the given resources. */
    AbstractRequest with(Collection<R> resources);

    /** Returns a request of the same kind with these settings, by topic. */
    AbstractRequest withTopics(Map<String, List<SettingChange>> topics);

    /** Extracts the result of each resource from the controller's response. */
    Map<ConfigKey, ApiError> errors(AbstractResponse response);

    /** Builds the response from the result of each resource. */
    AbstractResponse response(Function<R, ApiError> outcome);
}
