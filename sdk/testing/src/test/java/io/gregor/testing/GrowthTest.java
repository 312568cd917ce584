package io.gregor.testing;

import static io.gregor.testing.Growth.RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrowthTest {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Growth letters = Growth.in(RUN).repeatingOnly("a");

    @Test
    void findsQuadraticTime() {
        assertThatThrownBy(() -> letters.check(input -> burn((long) input.length() * input.length() / 10)))
                .hasMessageContaining("more than twenty times as long: frame='<run>' piece='a'");
    }

    @Test
    void passesLinearTimeAboveTheFloor() {
        List<Integer> sizes = new ArrayList<>();

        letters.check(input -> {
            sizes.add(input.length());
            burn(input.length() * 2_200L);
        });

        assertThat(sizes).contains(5_000, 50_000);
    }

    @Test
    void findsRecursion() {
        assertThatThrownBy(() -> letters.check(input -> input.matches("(a|bc)*")))
                .hasMessageStartingWith("the stack overflows");
    }

    @Test
    void allowsOnlyTheNamedRefusals() {
        letters.refusing(NumberFormatException.class).check(Integer::parseInt);

        assertThatThrownBy(() -> letters.check(Integer::parseInt)).hasMessageStartingWith("an input fails");
    }

    private static void burn(long ns) {
        long endNs = THREADS.getCurrentThreadCpuTime() + ns;
        while (THREADS.getCurrentThreadCpuTime() < endNs) {
            Thread.onSpinWait();
        }
    }
}
