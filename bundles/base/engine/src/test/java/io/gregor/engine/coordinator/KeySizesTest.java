package io.gregor.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeySizesTest {
    @Test
    void hasTheSumOfAMapAfterAnyChanges() {
        Random random = new Random(1);
        NameSizes keys = new NameSizes(1, null, 2);
        Map<Integer, Long> sizes = new HashMap<>();
        Set<Integer> lasting = new HashSet<>();
        for (int step = 0; step < 20_000; step++) {
            int key = (random.nextInt(300) - 150) * 64 + 2;
            long size = random.nextBoolean() ? 0 : 1 + random.nextInt(1_000_000);
            boolean isLasting = random.nextInt(3) == 0;
            keys.put(key, size, isLasting);
            sizes.put(key, size);
            if (size == 0) {
                lasting.remove(key);
            } else if (isLasting) {
                lasting.add(key);
            }
            if (random.nextInt(500) == 0) {
                keys.keepLasting();
                sizes.keySet().retainAll(lasting);
            }

            assertThat(keys.bytes())
                    .isEqualTo(sizes.values().stream().mapToLong(one -> one).sum());
        }
    }
}
