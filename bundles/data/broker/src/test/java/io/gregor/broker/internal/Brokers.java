package io.gregor.broker.internal;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.image.ClusterDelta;
import org.apache.kafka.image.ClusterImage;

/** Builds the registrations of brokers. */
final class Brokers {
    static final long EPOCH = 7;

    private Brokers() {}

    /** An unfenced broker with one listener, whose directory id follows from its host. */
    static RegisterBrokerRecord at(int id, String host, int port) {
        RegisterBrokerRecord broker = new RegisterBrokerRecord()
                .setBrokerId(id)
                .setBrokerEpoch(EPOCH)
                .setFenced(false)
                .setLogDirs(List.of(directoryOn(host)));
        return listening(broker, "PLAINTEXT", host, port);
    }

    static RegisterBrokerRecord listening(RegisterBrokerRecord broker, String name, String host, int port) {
        broker.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint()
                        .setName(name)
                        .setHost(host)
                        .setPort(port));
        return broker;
    }

    static Uuid directoryOn(String host) {
        return new Uuid(1, host.hashCode());
    }

    static ClusterImage cluster(RegisterBrokerRecord... brokers) {
        ClusterDelta delta = new ClusterDelta(ClusterImage.EMPTY);
        for (RegisterBrokerRecord broker : brokers) {
            delta.replay(broker);
        }
        return delta.apply();
    }
}
