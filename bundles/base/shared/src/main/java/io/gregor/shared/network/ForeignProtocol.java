package io.gregor.shared.network;

import java.util.Optional;

/** Protocols that often reach a listener by mistake, recognized by their first four bytes. Immutable. */
public enum ForeignProtocol {
    HTTP("it speaks HTTP, not the Kafka protocol; probes, metrics and the console are on gregor.http.listeners"),
    TLS("it speaks TLS, not the Kafka protocol; give the client the listener's security.protocol"),
    SSH("it speaks SSH, not the Kafka protocol"),
    PROXY("it begins with a PROXY header, which the Kafka protocol does not have;"
            + " switch the PROXY protocol off in the load balancer, or list it in gregor.proxy.protocol.addresses");

    private final String explanation;

    ForeignProtocol(String explanation) {
        this.explanation = explanation;
    }

    /** Which protocol begins with these four bytes, read as a length. */
    public static Optional<ForeignProtocol> of(int length) {
        if (length >>> 16 == 0x1603 && (length >>> 8 & 0xff) <= 4) {
            return Optional.of(TLS);
        }
        return switch (length) {
            case 0x5353482d -> Optional.of(SSH); // "SSH-"
            case 0x50524f58, // "PROX", version 1
                    0x0d0a0d0a // version 2
            -> Optional.of(PROXY);
            case 0x47455420, // "GET "
                    0x48454144, // "HEAD"
                    0x504f5354, // "POST"
                    0x50555420, // "PUT "
                    0x50415443, // "PATC"
                    0x44454c45, // "DELE"
                    0x4f505449, // "OPTI"
                    0x54524143, // "TRAC"
                    0x434f4e4e, // "CONN"
                    0x50524920 // "PRI ", HTTP/2
            -> Optional.of(HTTP);
            default -> Optional.empty();
        };
    }

    /** Whether a Kafka client with other settings can send it. */
    public boolean mayBeKafkaClient() {
        return this == TLS || this == PROXY;
    }

    /** Why its connection is closed, and the way out. */
    public String explanation() {
        return explanation;
    }
}
