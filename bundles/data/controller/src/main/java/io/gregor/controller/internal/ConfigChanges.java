package io.gregor.controller.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * The config changes of one request by resource, divided into accepted and refused ones. Owned by one request.
 *
 * @param <C> the change of one resource
 */
public final class ConfigChanges<C> {
    /**
     * The result of changing one resource.
     *
     * @param type the resource type id as the client sent it
     * @param name the resource's name
     * @param error the outcome
     */
    public record Outcome(byte type, String name, ApiError error) {
        /** The outcome for a resource. */
        public static Outcome of(ConfigResource resource, ApiError error) {
            return new Outcome(resource.type().id(), resource.name(), error);
        }
    }

    private final Map<ConfigResource, C> accepted = new HashMap<>();
    private final Set<ConfigResource> repeated = new HashSet<>();
    private final List<Outcome> refused = new ArrayList<>();

    /** Adds a change. Refuses a resource of unknown type and a duplicate resource. */
    public void add(byte type, String name, C change) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.forId(type), name);
        if (resource.type() == ConfigResource.Type.UNKNOWN) {
            String message = "Unknown resource type " + type + ".";
            refused.add(new Outcome(type, name, new ApiError(Errors.UNSUPPORTED_VERSION, message)));
        } else if (!repeated.contains(resource) && accepted.put(resource, change) != null) {
            repeated.add(resource);
            accepted.remove(resource);
            refused.add(Outcome.of(resource, new ApiError(Errors.INVALID_REQUEST, "Duplicate resource.")));
        }
    }

    /** Refuses the changes that the check has an error for. */
    public void check(Function<ConfigResource, ApiError> check) {
        for (Iterator<ConfigResource> next = accepted.keySet().iterator(); next.hasNext(); ) {
            ConfigResource resource = next.next();
            ApiError error = check.apply(resource);
            if (error.isFailure()) {
                refused.add(Outcome.of(resource, error));
                next.remove();
            }
        }
    }

    /** Refuses the changes for which the validation throws an {@link ApiException}. */
    public void validate(Consumer<C> validation) {
        check(resource -> {
            try {
                validation.accept(Objects.requireNonNull(accepted.get(resource)));
                return ApiError.NONE;
            } catch (ApiException malformed) {
                return ApiError.fromThrowable(malformed);
            }
        });
    }

    /** Returns the changes that have not been refused. */
    public Map<ConfigResource, C> accepted() {
        return accepted;
    }

    /** Returns the refusals, followed by the controller's results for the other changes. */
    public List<Outcome> outcomes(Map<ConfigResource, ApiError> done) {
        List<Outcome> all = new ArrayList<>(refused);
        done.forEach((resource, error) -> all.add(Outcome.of(resource, error)));
        return all;
    }
}
