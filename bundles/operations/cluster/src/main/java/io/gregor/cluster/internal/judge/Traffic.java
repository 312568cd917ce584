package io.gregor.cluster.internal.judge;

import io.gregor.internal.cluster.Peers;
import io.gregor.internal.dispatch.DispatchView;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** The requests of one or more nodes in some period, by the name of the API. Immutable. */
public record Traffic(Map<String, ApiTraffic> apis) {
    public static final Traffic NONE = new Traffic(Map.of());

    private static final Set<Errors> ROUTINE = Set.of(
            Errors.NONE,
            Errors.NOT_COORDINATOR,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.REBALANCE_IN_PROGRESS,
            Errors.MEMBER_ID_REQUIRED,
            Errors.UNKNOWN_MEMBER_ID,
            Errors.ILLEGAL_GENERATION,
            Errors.STALE_MEMBER_EPOCH,
            Errors.CONCURRENT_TRANSACTIONS,
            Errors.UNKNOWN_LEADER_EPOCH,
            Errors.OFFSET_NOT_AVAILABLE,
            Errors.FETCH_SESSION_ID_NOT_FOUND,
            Errors.NOT_CONTROLLER,
            Errors.TOPIC_ALREADY_EXISTS);

    /** A node's traffic since its start, without the calls between nodes. */
    public static Traffic of(Map<String, DispatchView.ApiTotals> totals) {
        Map<String, ApiTraffic> apis = new TreeMap<>();
        totals.forEach((name, api) -> apis.put(
                name,
                new ApiTraffic(
                        api.requests(),
                        count(api, error -> true),
                        count(api, Errors.NONE::equals),
                        count(api, error -> !isRoutine(error)),
                        api.timeNs())));
        apis.remove(Short.toString(Peers.API_KEY));
        return new Traffic(apis);
    }

    /** Clients refresh their metadata after a storage error too, but no move causes one. */
    private static boolean isRoutine(Errors error) {
        return ROUTINE.contains(error)
                || (error.exception() instanceof InvalidMetadataException && error != Errors.KAFKA_STORAGE_ERROR);
    }

    private static long count(DispatchView.ApiTotals api, Predicate<Errors> isCounted) {
        return api.results().entrySet().stream()
                .filter(one -> isCounted.test(one.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    public static Traffic sum(Stream<Traffic> all) {
        Map<String, ApiTraffic> sum = new TreeMap<>();
        all.forEach(one -> one.apis.forEach((name, api) -> sum.merge(name, api, ApiTraffic::plus)));
        return new Traffic(sum);
    }

    Traffic since(Traffic earlier) {
        Map<String, ApiTraffic> difference = new TreeMap<>(apis);
        difference.replaceAll((name, api) -> api.minus(earlier.api(name)));
        return new Traffic(difference);
    }

    public ApiTraffic api(String name) {
        return apis.getOrDefault(name, ApiTraffic.NONE);
    }

    /** Clients begin each connection with ApiVersions. */
    long connections() {
        return api(ApiKeys.API_VERSIONS.name).requests();
    }

    /** The requests of clients, without those that open a connection. */
    ApiTraffic ofClients() {
        return Stream.of(
                        DispatchView.FOLLOWER_FETCH,
                        ApiKeys.API_VERSIONS.name,
                        ApiKeys.SASL_HANDSHAKE.name,
                        ApiKeys.SASL_AUTHENTICATE.name)
                .map(this::api)
                .reduce(apis.values().stream().reduce(ApiTraffic.NONE, ApiTraffic::plus), ApiTraffic::minus);
    }
}
