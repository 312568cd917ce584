package io.gregor.shell.internal.output;

import org.apache.kafka.common.protocol.ApiKeys;

/** Names APIs as the protocol's documents do. Immutable. */
public final class ApiName {
    private ApiName() {}

    /** Returns the name of an API key, or {@code other} if Kafka does not define the key. */
    public static String of(int key, String other) {
        return ApiKeys.hasId(key) ? ApiKeys.forId(key).name : other;
    }
}
