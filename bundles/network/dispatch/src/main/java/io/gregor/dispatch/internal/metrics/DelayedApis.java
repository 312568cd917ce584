package io.gregor.dispatch.internal.metrics;

import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The APIs whose responses wait by design, for records or for the members of a group. That wait says nothing about the
 * node or its handlers, so the times by which trials and rollouts are judged leave it out. Immutable.
 */
public final class DelayedApis {
    private static final Set<Short> KEYS = Set.of(
            ApiKeys.FETCH.id,
            ApiKeys.SHARE_FETCH.id,
            ApiKeys.FETCH_SNAPSHOT.id,
            ApiKeys.JOIN_GROUP.id,
            ApiKeys.SYNC_GROUP.id);

    private DelayedApis() {}

    public static boolean contain(short apiKey) {
        return KEYS.contains(apiKey);
    }
}
