package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which errors of the admin client end an order. */
class AdminErrorsTest {
    @Test
    void anOrderOutlastsAClosedClientAndAFailedLogin() {
        assertThat(endAfter(new KafkaException("closed"))).startsWith("replicas done");
        assertThat(endAfter(Errors.SASL_AUTHENTICATION_FAILED.exception())).startsWith("replicas done");
    }

    @Test
    void aMissingRightEndsIt() {
        assertThat(endAfter(Errors.CLUSTER_AUTHORIZATION_FAILED.exception()))
                .contains("failed", "CLUSTER_AUTHORIZATION_FAILED");
    }

    private static String endAfter(KafkaException error) {
        Simulation simulation = new Simulation();
        simulation.model.addBroker("", 1);
        simulation.model.addBroker("", 1);
        simulation.model.addPartition("orders", Simulation.MB, List.of(1));
        simulation.orders.replicas(simulation.call("orders", "2"));
        simulation.admin.outage = error;
        simulation.run(Simulation.MINUTE_MS);
        simulation.admin.outage = null;
        return simulation.awaitEnd();
    }
}
