package io.gregor.transforms;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeFetchedRecords;
import org.junit.jupiter.api.Test;

/** Several rules meet a record that they cannot read. */
class UnreadableRecordsTest extends TransformsFixture {
    @Test
    void aRuleThatFailsStopsAtARecordThatAnEarlierOneSkips() throws InterruptedException {
        set("lenient", "--mask=name");
        set("strict", "--mask=card", "--unreadable=fail");

        assertThat(read("alice", "{\"id\":1}", "no json", "{\"id\":3}")).containsExactly("{\"id\":1}");
    }

    @Test
    void aRuleThatPassesDoesNotBringASkippedRecordBack() throws InterruptedException {
        set("lenient", "--mask=name");
        set("open", "--mask=card", "--unreadable=pass");

        assertThat(read("alice", "no json", "{\"id\":2}")).containsExactly("{\"id\":2}");
    }

    @Test
    void aRecordThatIsHiddenOnPurposeStopsNobody() throws InterruptedException {
        set("all", "--hide=headers.tenant!=a");
        set("strict", "--mask=card", "--unreadable=fail");

        assertThat(read(FakeFetchedRecords.of("t", "no json")).refusal()).isNull();
    }
}
