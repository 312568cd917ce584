package io.gregor.dispatch.internal.handler;

import io.gregor.dispatch.internal.filter.FilterChain;
import io.gregor.dispatch.internal.filter.FilterRegistry;
import io.gregor.dispatch.internal.request.NewApiKeys;
import io.gregor.internal.plugin.ServingState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;

/** Builds an {@link ApiTable} from the current handlers, serving states and filters. Immutable. */
public record ApiTableBuilder(
        ServedVersions versions, ServingStates servingStates, FilterRegistry filters, HandlerWaitPolicy waitPolicy) {
    /** Builds the next table. A key that has lost its last handler stays in it while the wait policy allows. */
    ApiTable build(List<BoundHandler> bound, ApiTable previous) {
        filters.refresh();
        Map<Short, List<BoundHandler>> byKey = new TreeMap<>();
        bound.stream()
                .filter(this::isUsed)
                .sorted(Comparator.comparing(BoundHandler::order))
                .forEach(handler -> handler.keys().forEach(key -> byKey.computeIfAbsent(key, k -> new ArrayList<>())
                        .add(handler)));
        List<ServedApi> apis = new ArrayList<>();
        byKey.forEach((key, handlers) -> apis.add(serve(key, handlers)));
        for (ServedApi left : previous.all()) {
            ParkedRequests parked = byKey.containsKey(left.key()) ? null : waitPolicy.of(left);
            if (parked != null) {
                apis.add(left.withoutHandler(parked, filters.chain(left.key())));
            }
        }
        return new ApiTable(apis);
    }

    /** Only the first handler on trial is used. It serves all connections if the key has no regular handler. */
    private ServedApi serve(short key, List<BoundHandler> handlers) {
        List<BoundHandler> tried = handlers.stream().filter(this::isOnTrial).toList();
        List<BoundHandler> settled =
                handlers.stream().filter(handler -> !isOnTrial(handler)).toList();
        if (tried.isEmpty() || settled.isEmpty()) {
            return api(key, handlers.get(0), handlers.size() - 1);
        }
        ServedApi trial = api(key, tried.get(0), 0);
        return api(key, settled.get(0), handlers.size() - 2)
                .withTrial(new TrialHandler(tried.get(0), share(tried.get(0)), trial.minVersion(), trial.maxVersion()));
    }

    private ServedApi api(short key, BoundHandler handler, int others) {
        FilterChain chain = filters.chain(key);
        if (NewApiKeys.contains(key)) {
            short min = handler.version("api.min.version");
            return new ServedApi(
                    key, null, min, handler.version("api.max.version"), min, handler, null, null, chain, others);
        }
        ApiKeys api = ApiKeys.forId(key);
        ApiVersion advertised = versions.of(key).orElseThrow();
        return new ServedApi(
                key,
                api,
                api.oldestVersion(),
                advertised.maxVersion(),
                advertised.minVersion(),
                handler,
                null,
                null,
                chain,
                others);
    }

    private boolean isUsed(BoundHandler handler) {
        return servingState(handler).isUsed();
    }

    private boolean isOnTrial(BoundHandler handler) {
        return servingState(handler).kind() == ServingState.Kind.TRIAL;
    }

    private int share(BoundHandler handler) {
        return servingState(handler).sharePercent();
    }

    private ServingState servingState(BoundHandler handler) {
        return servingStates.of(handler.bundle().id());
    }
}
