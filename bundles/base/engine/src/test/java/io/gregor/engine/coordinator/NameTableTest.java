package io.gregor.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class NameTableTest {
    @Test
    void hasTheNamesOfAMapWhileItGrowsAndShrinks() {
        Random random = new Random(1);
        long[] hashes = random.longs(500).toArray();
        hashes[0] = 0;
        NameTable table = new NameTable();
        Map<Long, NameSizes> names = new HashMap<>();
        for (int step = 0; step < 20_000; step++) {
            long hash = hashes[random.nextInt(hashes.length)];
            NameSizes known = names.get(hash);
            assertThat(table.get(hash)).isSameAs(known);
            if (known != null) {
                names.remove(hash);
                table.remove(known);
            } else if (step / 3000 % 2 == 0) {
                NameSizes name = new NameSizes(hash, null, 0);
                names.put(hash, name);
                table.add(name);
            }
        }

        assertThat(table.all()).containsExactlyInAnyOrderElementsOf(names.values());
    }
}
