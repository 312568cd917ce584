package io.gregor.rules.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeFilteredRequest;
import io.gregor.testing.FakeNodeSettings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BansTest {
    @ParameterizedTest
    @CsvSource({"*,false", "legacy-*,true"})
    void refusesOnlyTheSelectedClients(String client, boolean passes) {
        var settings = new FakeNodeSettings(Map.of("bans.rule.old", "{\"client\":\"" + client + "\"}"));
        var request = new FakeFilteredRequest(new MetadataRequest.Builder(List.of("orders"), false).build());

        new Bans(settings, new FakeCluster()).filterRequest(request);

        assertThat(request.hasPassed()).isEqualTo(passes);
    }
}
