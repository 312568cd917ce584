package io.gregor.internal.login;

import java.util.Objects;
import java.util.stream.Stream;

/** Marks the refusal of a peer that speaks HTTP or the like. Its attempt says nothing about the clients at its address. Immutable. */
public final class NoKafkaClient extends Exception {
    private static final long serialVersionUID = 1L;

    private NoKafkaClient() {
        super("the peer is no Kafka client", null, false, false);
    }

    /** Returns the refusal with this mark. It is a suppressed exception, because Kafka's layers go by a refusal's class and cause. */
    public static <T extends Exception> T marked(T refusal) {
        refusal.addSuppressed(new NoKafkaClient());
        return refusal;
    }

    /** Whether the refusal or its cause is marked. */
    public static boolean isIn(Throwable refusal) {
        return Stream.of(refusal, refusal.getCause())
                .filter(Objects::nonNull)
                .flatMap(one -> Stream.of(one.getSuppressed()))
                .anyMatch(NoKafkaClient.class::isInstance);
    }
}
