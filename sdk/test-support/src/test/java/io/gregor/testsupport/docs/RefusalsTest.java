package io.gregor.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.shell.CommandProvider;
import io.gregor.testing.CommandProviderContract;
import io.gregor.testing.FakeCommandCall;
import io.gregor.testing.FakePluginMetrics;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class RefusalsTest extends CommandProviderContract {
    private final FakePluginMetrics metrics = new FakePluginMetrics();
    private final Refusals refusals = new Refusals(metrics);

    @Override
    protected CommandProvider provider() {
        return refusals;
    }

    @Test
    void countsAndListsByTopic() {
        List.of("payments", "orders", "orders").forEach(topic -> refusals.add(FakeCommandCall.of(topic)));

        assertThat(metrics.metric("refused_records")).isEqualTo(3);
        assertThat(metrics.metric("refused_records", "topic=orders")).isEqualTo(2);
        assertThat(refusals.list(FakeCommandCall.of()).cells())
                .containsExactly(List.of("orders", 2L), List.of("payments", 1L));
    }

    @Test
    void resetsForAUserWithTheRight() {
        refusals.add(FakeCommandCall.of("orders"));

        String message = refusals.reset(FakeCommandCall.of("orders")
                .by("alice")
                .allow(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, "orders"));

        assertThat(message).isEqualTo("reset by User:alice");
        assertThat(metrics.metric("refused_records")).isZero();
    }
}
