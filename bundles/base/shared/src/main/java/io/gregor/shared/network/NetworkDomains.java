package io.gregor.shared.network;

/**
 * The JMX domains of the network and request metrics. The roles of a combined node differ by domain and not by a key,
 * because the Prometheus JMX exporter's stock rules turn at most two keys into labels. Immutable.
 */
public final class NetworkDomains {
    /** Kafka's domain. */
    public static final String KAFKA = "kafka.network";

    /** For those MBeans of a combined node's controller whose names the broker has too. */
    public static final String CONTROLLER = "kafka.controller_network";

    private NetworkDomains() {}

    /** The domain of an MBean that both roles have. */
    public static String of(boolean isBesideBroker) {
        return isBesideBroker ? CONTROLLER : KAFKA;
    }
}
