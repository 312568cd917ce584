package io.gregor.itest.faults;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/** Shared: any thread. The cluster under test. */
public interface Testbed {
    /** Whether the nodes are Apache Kafka's. */
    boolean isKafka();

    long seed();

    /** The directory of this run. */
    Path directory();

    /** The nodes 1 to n, which are brokers and voters for the whole run. Faults choose among these. */
    List<Node> voters();

    /** The voters and the added brokers. */
    List<Node> nodes();

    /** The voters' addresses on the listener CLIENT. */
    String bootstrap();

    /** A client on the listener CLIENT, whose calls end after 10 seconds. Do not close it. */
    Admin admin();

    /** Formats and starts a broker with the next id, and does not wait until it serves. */
    Node addBroker();

    /** Stops an added broker for good. The caller moves its replicas away before, and unregisters it afterwards. */
    void remove(Node broker);

    /** What a client of the workload needs to connect, including {@code bootstrap.servers}. */
    Map<String, String> clientSettings(boolean isLibrdkafka);

    /** Zero during a fault, and otherwise the time since the last one ended. */
    Duration calmFor();

    Timeline timeline();
}
