package io.gregor.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.junit.GregorCluster;
import io.gregor.junit.TestClasses;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** What {@code @EmbeddedKafka} lacks. {@code .ci/application} tests what both have. */
class AnnotationIT {
    private static final String SERVERS = "spring.embedded.kafka.brokers";

    @Test
    void aClassWithoutAContextLeavesNothing() {
        TestClasses.runInTurn(WithoutContext.class);

        assertThat(System.getProperty(SERVERS)).isNull();
        assertThat(EmbeddedKafkaCondition.getBroker()).isNull();
    }

    @EmbeddedGregor(firstBrokerId = 0)
    static class WithoutContext {
        private final GregorCluster cluster;

        WithoutContext(GregorCluster cluster) {
            this.cluster = cluster;
        }

        @Test
        void assignsReplicasAndEndsWithAnOutage(EmbeddedKafkaBroker broker) {
            broker.addTopics(new NewTopic("orders", Map.of(0, List.of(0))));
            cluster.write("orders", "kept");
            assertThatThrownBy(() -> broker.addTopics(new NewTopic("other", Map.of(0, List.of(1)))))
                    .hasMessageContaining("brokers=[0]");
            assertThatThrownBy(() -> broker.kafkaPorts(0)).hasMessageContaining("attribute=ports");

            broker.destroy();

            assertThat(cluster.broker(0).isRunning()).isFalse();
        }

        @Nested
        class Afterwards {
            @Test
            void hasTheSameClusterBack(GregorCluster own) {
                assertThat(own).isSameAs(cluster);
                own.topic("orders").assertValues("kept");
            }
        }
    }

    @Test
    void aCachedContextHasItsSystemPropertiesOnlyDuringItsClasses() {
        TestClasses.runInTurn(Caches.class);
        assertThat(System.getProperty(SERVERS)).isNull();

        TestClasses.runInTurn(Dirties.class);
        assertThat(System.getProperty(SERVERS)).isNull();
    }

    static class NoBeans {}

    @SpringJUnitConfig(NoBeans.class)
    @EmbeddedGregor(firstBrokerId = 0)
    static class Caches {
        @Test
        void hasTheProperty(@Autowired GregorCluster cluster) {
            assertThat(System.getProperty(SERVERS)).isEqualTo(cluster.bootstrapServers());
        }
    }

    @DirtiesContext
    static class Dirties extends Caches {}
}
