package io.gregor.schemas.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.schemas.Schemas;
import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeFetchedRecords;
import io.gregor.testing.FakeNodeSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LargeOrdersTest {
    private final LargeOrders filter = new LargeOrders(new Schemas(new FakeNodeSettings(Map.of()), new FakeCluster()));

    @Test
    void onlyAuditSeesLargeOrdersAndNobodyPassesAnUnreadableOne() {
        assertThat(read("bob").values()).containsExactly("{\"amount\":1}");
        assertThat(read("audit").values()).hasSize(2);
        assertThat(read("bob").refusedFrom().orElseThrow().offset()).isEqualTo(2);
    }

    private FakeFetchedRecords read(String user) {
        FakeFetchedRecords records = FakeFetchedRecords.of("orders", "{\"amount\":1}", "{\"amount\":1001}", "{")
                .user(user);
        filter.filterRead(records);
        records.resume();
        return records;
    }
}
