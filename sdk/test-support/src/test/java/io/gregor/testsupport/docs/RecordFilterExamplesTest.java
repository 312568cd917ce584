package io.gregor.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.FakeWrittenRecords;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RecordFilterExamplesTest {

    @Test
    void producerCannotChooseItsTenant() {
        var honest = FakeWrittenRecords.of("shared-1", "a").user("alice");
        var forged = FakeWrittenRecords.of("shared-1", "a").add(of("bob")).user("alice");

        new Tenants().filterWrite(honest);
        new Tenants().filterWrite(forged);

        assertThat(honest.passed().get(0).header("tenant")).hasValue("alice");
        assertThat(forged.reasons()).containsOnlyKeys(1);
    }

    @Test
    void consumerSeesOnlyItsTenant() {
        var records = FakeFetchedRecords.of("shared-1", "unmarked")
                .add(of("alice"))
                .add(of("bob"))
                .user("bob");

        new Tenants().filterRead(records);

        assertThat(records.values()).containsExactly("of bob");
    }

    @Test
    void writeWaitsForItsApproval() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        Approval filter = new Approval();
        filter.approvals = topic -> answer;
        var records = FakeWrittenRecords.of("orders", "a");

        filter.filterWrite(records);
        answer.complete(false);
        records.resume();

        assertThat(records.refusal()).isEqualTo(Errors.POLICY_VIOLATION);
    }

    private static ProducerRecord<String, String> of(String tenant) {
        ProducerRecord<String, String> record = new ProducerRecord<>("shared-1", "of " + tenant);
        record.headers().add("tenant", tenant.getBytes(UTF_8));
        return record;
    }
}
