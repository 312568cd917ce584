package io.gregor.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.api.shell.StatusLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractStatusTest extends ContractsFixture {
    private static final String GOOD = "{\"n\":1}";
    private static final String BAD = "{\"n\":0}";

    private final ContractStatus status = new ContractStatus(contracts, cluster, cluster);

    @AfterEach
    void closeStatus() {
        status.close();
    }

    @Test
    void aProducerThatChangesItsFormatIsNamedAlthoughOthersWork() throws Exception {
        contract("reject");
        write("shop", GOOD, 1);
        write("shop", BAD, 30);
        write("other", GOOD, 1);

        assertThat(soon()).singleElement().satisfies(line -> {
            assertThat(line.text()).contains("client=shop").doesNotContain("orders");
            assertThat(line.topics()).containsExactly("orders");
            assertThat(line.onset()).isEmpty();
        });
        write("shop", GOOD, 1);
        assertThat(soon()).isEmpty();
    }

    @Test
    void aContractThatStopsObservingIsBlamedUntilItObservesAgain() throws Exception {
        contract("observe");
        write("shop", BAD, 30);
        assertThat(soon()).isEmpty();

        contract("reject");
        write("shop", BAD, 30);
        assertThat(soon().get(0).onset()).isPresent();

        contract("observe");
        assertThat(status.status()).isEmpty();
    }

    @Test
    void someBadRecordsAndAClientThatNeverWorkedAreNoProblem() throws Exception {
        contract("reject");
        List<String> mixed = new ArrayList<>(Collections.nCopies(50, BAD));
        mixed.addAll(Collections.nCopies(50, GOOD));
        write("shop", GOOD, 1);
        check(batch(mixed.toArray(String[]::new)).clientId("shop"));
        write("stranger", BAD, 1_000);

        assertThat(soon()).isEmpty();
    }

    @Test
    void aNewContractThatRefusesWhatTheTopicHoldsIsBlamed() throws Exception {
        contract("reject");
        cluster.append(new ProducerRecord<>("orders", Utils.utf8(BAD)));
        write("shop", BAD, 30);

        await().untilAsserted(() ->
                assertThat(soon()).singleElement().matches(line -> line.onset().isPresent()));
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "1, 30, true", "1, 5, false"})
    void thePastIsBrokenOnlyIfAllTheNewestRecordsAre(int good, int bad, boolean isBroken) throws Exception {
        contract("reject");
        for (int record = 0; record < good + bad; record++) {
            cluster.append(new ProducerRecord<>("orders", Utils.utf8(record < good ? GOOD : BAD)));
        }
        try (BrokenPast past = new BrokenPast(contracts, cluster, cluster)) {
            assertThat(past.tryOn("orders", Contract.of(batch().settings()))).isEqualTo(isBroken);
        }
    }

    private void contract(String mode) throws Exception {
        set(Path.of("."), "--rule=value.n > 0", "--mode=" + mode);
        cluster.withSettings("orders", settings);
    }

    private void write(String client, String value, int count) {
        check(batch(Collections.nCopies(count, value).toArray(String[]::new)).clientId(client));
    }

    private List<StatusLine> soon() {
        time.advanceMs(5_000);
        return status.status();
    }
}
