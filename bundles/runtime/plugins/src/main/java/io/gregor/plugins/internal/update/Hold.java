package io.gregor.plugins.internal.update;

import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.Role;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The steps in which requests are made to wait, in their order. A request of an earlier step may need one of a later
 * step to end: a Produce needs the followers' Fetch, and a CreateTopics the controller and its quorum. Immutable.
 */
enum Hold {
    /** Changes of settings on a broker. */
    BROKER_SETTINGS(Role.BROKER, Keys.SETTINGS),

    /** All that brokers do not need of each other. */
    CLIENTS(Role.BROKER, Keys.READS.or(Keys.BETWEEN_BROKERS).negate()),

    /** All but the requests that wait for no other. */
    WRITES(Role.BROKER, Keys.READS.negate()),

    /** Everything on a broker. */
    BROKER(Role.BROKER, key -> true),

    /** Changes of settings on a controller, which may be forwarded. */
    CONTROLLER_SETTINGS(Role.CONTROLLER, Keys.SETTINGS.or(Keys.of(ApiKeys.ENVELOPE))),

    /** All but Raft. */
    CONTROLLER(Role.CONTROLLER, Keys.RAFT.or(Keys.of(ApiKeys.API_VERSIONS)).negate()),

    /** Everything on a controller. */
    QUORUM(Role.CONTROLLER, key -> true);

    /** For the bundles whose absence would make a valid change of settings fail. */
    static final Set<Hold> SETTINGS = Set.of(BROKER_SETTINGS, CONTROLLER_SETTINGS);

    /** For the bundles that only a broker's requests reach. */
    static final Set<Hold> OF_BROKER = Set.of(CLIENTS, WRITES, BROKER);

    /** For the bundles that every request reaches. */
    static final Set<Hold> ALL = Set.of(CLIENTS, WRITES, BROKER, CONTROLLER, QUORUM);

    final Role role;

    @SuppressWarnings("ImmutableEnumChecker") // the predicates have no state
    final IntPredicate keys;

    Hold(Role role, IntPredicate keys) {
        this.role = role;
        this.keys = keys;
    }

    /** The keys whose requests must have ended. Raft goes on by itself, and a call between nodes may be the update's. */
    IntPredicate awaited() {
        return keys.and(key -> key != Peers.API_KEY && !(role == Role.CONTROLLER && Keys.RAFT.test(key)));
    }

    private static final class Keys {
        static final IntPredicate SETTINGS = of(ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS);

        static final IntPredicate READS = of(
                ApiKeys.API_VERSIONS,
                ApiKeys.SASL_HANDSHAKE,
                ApiKeys.METADATA,
                ApiKeys.FIND_COORDINATOR,
                ApiKeys.FETCH,
                ApiKeys.LIST_OFFSETS,
                ApiKeys.OFFSET_FOR_LEADER_EPOCH);

        static final IntPredicate BETWEEN_BROKERS = of(
                ApiKeys.ADD_PARTITIONS_TO_TXN,
                ApiKeys.WRITE_TXN_MARKERS,
                ApiKeys.INITIALIZE_SHARE_GROUP_STATE,
                ApiKeys.READ_SHARE_GROUP_STATE,
                ApiKeys.WRITE_SHARE_GROUP_STATE,
                ApiKeys.DELETE_SHARE_GROUP_STATE,
                ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY);

        static final IntPredicate RAFT = of(
                ApiKeys.FETCH,
                ApiKeys.FETCH_SNAPSHOT,
                ApiKeys.VOTE,
                ApiKeys.BEGIN_QUORUM_EPOCH,
                ApiKeys.END_QUORUM_EPOCH,
                ApiKeys.DESCRIBE_QUORUM,
                ApiKeys.ADD_RAFT_VOTER,
                ApiKeys.REMOVE_RAFT_VOTER,
                ApiKeys.UPDATE_RAFT_VOTER);

        static IntPredicate of(ApiKeys... apis) {
            Set<Integer> ids = Stream.of(apis).map(api -> (int) api.id).collect(Collectors.toSet());
            return ids::contains;
        }
    }
}
