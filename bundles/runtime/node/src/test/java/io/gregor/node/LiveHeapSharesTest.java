package io.gregor.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.resident.node.HeapBounds;
import io.gregor.testing.FakeNodeConfig;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LiveHeapSharesTest {
    @Test
    void aChangeIsInEffectWithItsCommitAndCanBeDeleted() {
        String key = HeapShare.GROUPS.key();
        FakeNodeConfig start = FakeNodeConfig.of();
        FakeNodeConfig changed = FakeNodeConfig.of(Map.of(key, "7"));
        HeapBounds shares = new HeapBounds(start.values());
        LiveHeapShares owner = new LiveHeapShares(shares);
        long derived = shares.maxBytes(HeapShare.GROUPS);

        var prepared = owner.prepare(new ConfigChange(start, changed, Set.of(key), false));
        assertThat(shares.maxBytes(HeapShare.GROUPS)).isEqualTo(derived).isGreaterThan(7);
        prepared.commit().join();
        assertThat(shares.maxBytes(HeapShare.GROUPS)).isEqualTo(7);
        owner.prepare(new ConfigChange(changed, start, Set.of(key), false))
                .commit()
                .join();

        assertThat(shares.maxBytes(HeapShare.GROUPS)).isEqualTo(derived);
    }
}
