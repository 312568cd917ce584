package io.gregor.guardrails;

import io.gregor.rules.Words;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.jspecify.annotations.Nullable;

/** What a guard rail looks at. */
enum Check {
    PRODUCERS(Kind.RATE, "60/m"),
    JOINS(Kind.RATE, "60/m"),
    COMMITS(Kind.RATE, "100/s"),
    CONNECTIONS(Kind.RATE, "20/s"),
    MIN_VERSION(Kind.VERSION, "3.0"),
    ACKS_ALL(Kind.FLAG, ""),
    COMPRESSED(Kind.FLAG, ""),
    NO_DELETE(Kind.FLAG, ""),
    NO_PURGE(Kind.FLAG, ""),
    PARTITIONS(Kind.RANGE, "1..100"),
    REPLICAS(Kind.RANGE, "3.."),
    RETENTION(Kind.RANGE, "1h..30d"),
    NAME(Kind.PATTERN, "[a-z.-]+");

    /** The form of a limit. */
    enum Kind {
        RATE,
        VERSION,
        FLAG,
        RANGE,
        PATTERN
    }

    final Kind kind;
    private final String usualLimit;

    Check(Kind kind, String usualLimit) {
        this.kind = kind;
        this.usualLimit = usualLimit;
    }

    boolean isOfTopics() {
        return kind != Kind.RATE && kind != Kind.VERSION;
    }

    /** Whether {@link TopicDefaults} can decide a request. */
    boolean readsDefaults() {
        return kind == Kind.RANGE || this == NAME || this == NO_PURGE;
    }

    String example() {
        return Words.of(this) + (kind == Kind.FLAG ? "" : "=" + usualLimit);
    }

    /** The rate that a request counts towards, if any. */
    static @Nullable Check rateOf(AbstractRequest request) {
        return switch (request.apiKey()) {
            case INIT_PRODUCER_ID -> PRODUCERS;
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> COMMITS;
            case JOIN_GROUP -> JOINS;
            case CONSUMER_GROUP_HEARTBEAT ->
                joinIf(((ConsumerGroupHeartbeatRequest) request).data().memberEpoch());
            case SHARE_GROUP_HEARTBEAT ->
                joinIf(((ShareGroupHeartbeatRequest) request).data().memberEpoch());
            case STREAMS_GROUP_HEARTBEAT ->
                joinIf(((StreamsGroupHeartbeatRequest) request).data().memberEpoch());
            default -> null;
        };
    }

    private static @Nullable Check joinIf(int memberEpoch) {
        return memberEpoch == 0 ? JOINS : null;
    }
}
