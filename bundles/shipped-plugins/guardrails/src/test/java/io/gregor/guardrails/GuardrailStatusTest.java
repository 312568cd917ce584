package io.gregor.guardrails;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.shell.StatusLine;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardrailStatusTest extends GuardrailsFixture {
    private static final AbstractRequest FIND = request(new FindCoordinatorRequestData(), (short) 3);

    @Test
    void aProducerThatANewRuleAlwaysRefusesIsNamedUntilTheRuleGoes() {
        send("shop", write());
        set("safe acks-all --mode=refuse");

        assertThat(afterMany("shop", write())).singleElement().satisfies(line -> {
            assertThat(line.text()).contains("guardrail=safe", "client=shop").doesNotContain("orders");
            assertThat(line.topics()).containsExactly("orders");
            assertThat(line.onset().orElseThrow().keys()).contains("guardrails.rule.safe");
        });
        run(commands::unset, "safe");
        assertThat(new GuardrailStatus(guardrails).status()).isEmpty();
    }

    @Test
    void aClientThatIsNowTooOldIsNamed() {
        send("reader", FIND);
        set("old min-version=2.5 --software=librdkafka --mode=refuse");

        assertThat(afterMany("stranger", FIND)).isEmpty();
        assertThat(afterMany("reader", FIND)).map(StatusLine::subject).containsExactly("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"observe", "throttle"})
    void aRuleThatRefusesNothingIsNoProblem(String mode) {
        send("shop", write());
        set("safe acks-all --mode=" + mode);
        assertThat(afterMany("shop", write())).isEmpty();
    }

    @Test
    void aClientThatNeverWorkedOrMayNotWriteIsNoProblem() {
        cluster.deny(KafkaPrincipal.ANONYMOUS, AclOperation.WRITE, ResourceType.TOPIC, "orders");
        send("denied", write());
        set("safe acks-all --mode=refuse");

        assertThat(afterMany("stranger", write())).isEmpty();
        assertThat(afterMany("denied", write())).isEmpty();
    }

    private static AbstractRequest write() {
        ProduceRequestData data = new ProduceRequestData().setAcks((short) 1);
        data.topicData().add(new ProduceRequestData.TopicProduceData().setName("orders"));
        return request(data, (short) 12);
    }

    private List<StatusLine> afterMany(String client, AbstractRequest body) {
        for (int request = 0; request < 20; request++) {
            send(client, body);
        }
        time.advanceMs(5_000);
        return new GuardrailStatus(guardrails).status();
    }
}
