package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

class InheritedFieldIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final AtomicBoolean EARLY_RUNS = new AtomicBoolean();

    interface WithKafka {
        @RegisterExtension
        GregorCluster KAFKA = GregorCluster.builder().topic("orders", 1).build();
    }

    @Test
    void theLastOfTwoParallelClassesClosesTheCluster() {
        TestClasses.runAtOnce(Early.class, Late.class);

        assertClosed(WithKafka.KAFKA);
    }

    static class Early implements WithKafka {
        @Test
        void endsWhileTheOtherRuns() {
            EARLY_RUNS.set(true);
            await().atMost(LIMIT).untilAsserted(() -> KAFKA.topic("orders").assertValues("late"));
        }
    }

    @ExtendWith(AfterEarly.class)
    static class Late implements WithKafka {
        @Test
        void keepsItsRecord() {
            KAFKA.write("orders", "late");
            await().atMost(LIMIT).until(() -> TestClasses.hasEnded(Early.class));
            KAFKA.topic("orders").assertValues("late");
        }
    }

    static class AfterEarly implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            await().atMost(LIMIT).untilTrue(EARLY_RUNS);
        }
    }

    @Test
    void theConstructorOfALaterClassGetsTheClusterWiped() {
        TestClasses.runInTurn(OneInstance.class, OneInstance.class);

        assertClosed(WithKafka.KAFKA);
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance implements WithKafka {
        OneInstance() {
            KAFKA.write("orders", "only");
        }

        @Test
        void seesOneRecord() {
            KAFKA.topic("orders").assertValues("only");
        }
    }

    @Test
    void aCachedContextKeepsTheClusterUntilItIsDirtied() {
        TestClasses.runInTurn(Writes.class, DirtiesAndWrites.class, ReadsAndDirties.class);

        assertClosed(WithKafka.KAFKA);
    }

    static class NoBeans {}

    @SpringJUnitConfig(NoBeans.class)
    static class Writes implements WithKafka {
        @Test
        void writes() {
            KAFKA.write("orders", "kept");
        }
    }

    @DirtiesContext(classMode = DirtiesContext.ClassMode.BEFORE_CLASS)
    static class DirtiesAndWrites extends Writes {}

    @SpringJUnitConfig(NoBeans.class)
    @DirtiesContext
    static class ReadsAndDirties implements WithKafka {
        @Test
        void reads() {
            KAFKA.topic("orders").assertValues("kept");
        }
    }

    @Test
    void aCachedContextDoesNotKeepTheClusterOfOneClass() {
        TestClasses.runInTurn(OwnField.class);

        assertClosed(OwnField.KAFKA);
    }

    @SpringJUnitConfig(NoBeans.class)
    static class OwnField {
        @RegisterExtension
        static final GregorCluster KAFKA = GregorCluster.builder().build();

        @Test
        void writes() {
            KAFKA.write("orders", "gone");
        }
    }

    private static void assertClosed(GregorCluster cluster) {
        assertThatThrownBy(cluster::bootstrapServers).hasMessageContaining("the cluster is closed");
    }
}
