package io.gregor.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.shell.Rows;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeCommandCall;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractCommandsTest extends ContractsFixture {
    private static final Path HERE = Path.of("");
    private static final String RULE = "--rule=value.amount > 0";

    private final ContractCommands commands = new ContractCommands(contracts, cluster, cluster, this::admin);

    @Test
    void storedRecordsAreCountedAndTwentyAreShown() throws Exception {
        IntStream.range(-29, 6)
                .forEach(amount ->
                        cluster.append(new ProducerRecord<>("orders", Utils.utf8("{\"amount\":" + amount + "}"))));

        Map<String, Object> all = commands.test(FakeCommandCall.of("orders", RULE));

        assertThat(all).containsAllEntriesOf(Map.of("passed", 5L, "violating", 30L, "unread", 0L));
        assertThat(((Rows) all.get("examples")).cells()).hasSize(20);
        assertThat(commands.test(FakeCommandCall.of("orders", RULE, "--last=7")))
                .containsEntry("violating", 2L);
    }

    @Test
    void userNeedsRightsToTestAndIsToldOfAMask() throws Exception {
        cluster.filterReads("orders");
        FakeCommandCall call = FakeCommandCall.of("orders", RULE).by("alice");
        for (AclOperation right :
                List.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.READ, AclOperation.ALTER_CONFIGS)) {
            assertThatThrownBy(() -> commands.test(call)).hasMessageContaining("needs " + right);
            call.allow(right, ResourceType.TOPIC, "orders");
        }

        assertThat(((Rows) commands.test(call).get("examples")).notes().toString())
                .contains("such as a mask");
    }

    @ParameterizedTest
    @CsvSource({
        "--avro=a,--subject=b,exclude each other",
        "--envelope,--subject=b,an envelope is JSON",
        "--schema={},--avro=a,exclude each other",
        "--schema={},--format=xml,needs --format",
        "--format=json,--rule=true,must have the text",
        "--rule=none,--key,a contract needs",
        "--rule=true,--last=few,must be a number"
    })
    void mistakeIsNamed(String option, String other, String message) {
        assertThatThrownBy(() -> commands.test(FakeCommandCall.of("orders", option, other)))
                .hasMessageContaining(message);
    }

    @Test
    void contractIsShownOnlyWithTheRightAndUnsetAsAWhole() throws Exception {
        set(HERE, RULE);
        set(HERE, "--mode=reject");
        cluster.withTopic("orders", 1, settings);
        check(batch("{\"amount\":0}"));
        FakeCommandCall owner = FakeCommandCall.of("orders");
        FakeCommandCall stranger = FakeCommandCall.of().by("bob");

        assertThat(commands.show(owner)).containsEntry("mode", "reject");
        assertThat(commands.list(owner).cells()).singleElement().asString().contains("value.amount > 0");
        assertThat(commands.offenders(owner).cells()).hasSize(1);
        assertThat(commands.list(stranger).cells()).isEmpty();
        assertThat(commands.offenders(stranger).cells()).isEmpty();

        commands.unset(owner);
        assertThat(owner.changed()).containsOnlyKeys(settings.keySet());
        assertThat(owner.changed().values()).containsOnlyNulls();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "json|{\"required\":[\"id\"]}",
                "avro|\"long\"",
                "protobuf|syntax = \"proto3\"; message A { int32 id = 1; }"
            })
    void schemaIsTakenAsText(String format, String schema) throws Exception {
        set(HERE, "--format=" + format, "--schema=" + schema);

        assertThat(settings).containsEntry("filter.contracts.value.schema", schema);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "json|{\"$ref\":\"%s/address.json\"}",
                "json|{\"$ref\":\"file://%s/address.json\"}",
                "protobuf|syntax = \"proto3\"; import \"%s/billing/line.proto\"; message A { billing.Line line = 1; }"
            })
    void schemaAsTextImportsNoFile(String format, String schema) {
        Path folder = Path.of("src/test/resources/formats").toAbsolutePath();

        assertThatThrownBy(() -> set(folder, "--format=" + format, "--schema=" + schema.formatted(folder)))
                .hasMessageStartingWith("the schema ");
    }

    private Admin admin() {
        TopicPartition partition = new TopicPartition("orders", 0);
        return Fake.of(Admin.class, (proxy, method, arguments) -> {
            boolean isEnd = ((Map<?, ?>) arguments[0]).get(partition) instanceof OffsetSpec.LatestSpec;
            var offset = new ListOffsetsResult.ListOffsetsResultInfo(
                    isEnd ? cluster.records("orders").size() : 0, -1, Optional.empty());
            return new ListOffsetsResult(Map.of(partition, KafkaFuture.completedFuture(offset)));
        });
    }
}
