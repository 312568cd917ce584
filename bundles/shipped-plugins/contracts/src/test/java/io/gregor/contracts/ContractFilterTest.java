package io.gregor.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.shared.layout.LayoutKeys;
import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.FakeWrittenRecords;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContractFilterTest extends ContractsFixture {
    private static final String GOOD = "{\"amount\":1.5,\"items\":[{\"count\":2}],\"note\":null}";
    private static final String BAD = "{\"amount\":-1}";
    private static final String LETTERS = "orders.dead-letters";

    @BeforeEach
    void rejectByARule() {
        cluster.withTopic(LETTERS, 1, Map.of(DeadLetterGuard.OF, "orders"));
        settings.putAll(Map.of(ContractKeys.MODE, "reject", ContractKeys.RULES, "value.amount > 0"));
    }

    @Test
    void rejectionNamesRecordFieldAndRuleAndTombstonesPass() {
        assertThat(check(batch(GOOD, null, BAD, "{}")).reasons())
                .isEqualTo(
                        Map.of(
                                2, "record 2 breaks the contract of orders: field=value.amount rule=value.amount > 0",
                                3,
                                        "record 3 breaks the contract of orders: field=value.amount rule=value.amount > 0 (attribute-not-found)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"observe", "reject", "dead-letter"})
    void onlyAContractThatObservesPassesABatchUnread(String mode) {
        settings.put(ContractKeys.MODE, mode);

        assertThat(filter.passesUnread(batch(), 7)).isEqualTo(mode.equals("observe"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key.startsWith('c-') && key.matches('^c-[0-9]+$')",
                "headers.tenant == 'eu'",
                "principal == 'User:alice'",
                "value.items.all(item, item.count >= 1.5)",
                "value.note == null && !has(value.other)",
                "size(value) == 3",
                "value['amount'] < 2",
                "value.items[0].count > 1.5",
                "[value.amount].exists(a, a < 2)",
                "double(value.amount) * 2.0 == 3.0"
            })
    void rulesSeeKeyValueHeadersAndPrincipal(String rule) {
        ProducerRecord<String, String> record = new ProducerRecord<>("orders", "c-7", GOOD);
        record.headers().add("tenant", Utils.utf8("eu"));
        settings.put(ContractKeys.RULES, rule);
        assertThat(check(batch().user("alice").add(record)).reasons()).isEmpty();

        settings.put(ContractKeys.RULES, "!(" + rule + ")");
        assertThat(check(batch().user("alice").add(record)).reasons()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "value.amount >",
                "amount > 0",
                "principal + 'x'",
                "key.matches('(')",
                "key.matches(value.pattern)"
            })
    void wrongRuleIsRefusedWithItsLine(String rule) {
        settings.put(ContractKeys.RULES, "true\n" + rule);

        assertThatThrownBy(this::batch).isInstanceOf(ConfigException.class).hasMessageContaining("line=2");
    }

    @Test
    void heavyRecordIsBadAndABatchOfThemIsTooLarge() {
        settings.put(ContractKeys.RULES, "value.all(a, a in value) || true");
        String heavy = "[" + "1,".repeat(20_000) + "1]";

        assertThat(check(batch(heavy)).reasons().get(0)).contains("rule=limit");
        assertThat(check(batch(Collections.nCopies(20, heavy).toArray(String[]::new)))
                        .refusal())
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }

    @Test
    void observingCountsAndNeedsNoRegistry() {
        settings.put(ContractKeys.MODE, "observe");
        assertThat(check(batch(GOOD, BAD)).values()).containsExactly(GOOD, BAD);
        settings.put(LayoutKeys.VALUE.key("subject"), "orders-value");
        assertThat(check(batch("\0\0\0\0\1{}")).hasPassed()).isTrue();

        assertThat(contracts.tally().own().rows())
                .singleElement()
                .returns(List.of(1L, 1L, 1L), row -> List.copyOf(row.counts().values()));
        assertThat(metrics.metric("contract_records", "topic=orders", "verdict=violating"))
                .isEqualTo(1);
    }

    @Test
    void registryThatCannotTellMakesNoDeadLetter() {
        settings.putAll(Map.of(ContractKeys.MODE, "dead-letter", LayoutKeys.VALUE.key("subject"), "orders-value"));

        assertThat(check(batch("\0\0\0\0\1{}")).refusal()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(contracts.tally().own().rows().get(0).example())
                .contains("schema=1 subject=orders-value", "there is no registry");
        assertThat(cluster.values(LETTERS)).isEmpty();
    }

    @Test
    void deadLetterCarriesProducerAndSequenceButATransactionIsRejected() {
        settings.put(ContractKeys.MODE, "dead-letter");

        assertThat(check(batch(GOOD, BAD).producer(9, 0, 40)).values()).containsExactly(GOOD);
        assertThat(check(batch(GOOD, BAD).transactional()).reasons()).containsOnlyKeys(1);

        assertThat(cluster.values(LETTERS)).containsExactly(BAD);
        assertThat(cluster.records(LETTERS).get(0).headers())
                .extracting(header -> header.key() + "=" + Utils.utf8(header.value()))
                .contains("contract.producer.id=9", "contract.sequence=41");
    }

    @Test
    void topicThatHasNotAgreedGetsNoLetters() {
        settings.put(ContractKeys.MODE, "dead-letter");
        FakeWrittenRecords batch = batch(BAD);
        cluster.withTopic(LETTERS);

        assertThat(check(batch).reasons().get(0)).contains("dead-letter topic is gone");
        assertThatThrownBy(this::batch).hasMessageContaining("must agree");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lettersShowNoMoreThanTheirSource(boolean isMadeAgain) {
        settings.put(ContractKeys.MODE, "dead-letter");
        check(batch(BAD));
        assertThat(readLetters("bob").values()).containsExactly(BAD);
        if (isMadeAgain) {
            cluster.withTopic("orders");
        } else {
            cluster.filterReads("orders");
        }
        assertThat(readLetters("bob").values()).containsExactly("(withheld)");
        assertThat(readLetters("alice").values()).containsExactly(BAD);
        cluster.deny(new KafkaPrincipal("User", "alice"), AclOperation.READ, ResourceType.TOPIC, "orders");
        assertThat(readLetters("alice").refusal()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private FakeFetchedRecords readLetters(String user) {
        DeadLetterGuard guard = new DeadLetterGuard(cluster, cluster, cluster);
        FakeFetchedRecords letters = FakeFetchedRecords.of(LETTERS)
                .add(new ProducerRecord<>(
                        LETTERS, 0, "", BAD, cluster.records(LETTERS).get(0).headers()))
                .user(user)
                .settings(guard, Map.of(DeadLetterGuard.OF, "orders", DeadLetterGuard.READERS, "User:alice"));
        guard.filterRead(letters);
        return letters;
    }
}
