package io.gregor.itest.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.NodeJmx;
import java.util.ArrayList;
import java.util.List;

/** Immutable. Adds load to a node in ten equal steps, and compares the cost of early steps with that of late ones. */
final class Growth {
    private static final int STEPS = 10;

    /** Quadratic work would give about 3.5. */
    private static final double TOLERATED_RATIO = 2;

    private Growth() {}

    /** Adds the units with these numbers. */
    interface Step {
        void add(int first, int count) throws Exception;
    }

    private record Cost(double cpuUs, double heapBytes) {}

    /** Prints the cost of one more unit, and fails if it rises with the load. The first step is the warm-up. */
    static void assertLinear(GregorProcess node, String units, int total, Step step) throws Exception {
        int count = total / STEPS;
        List<Cost> costs = new ArrayList<>();
        try (NodeJmx jmx = NodeJmx.attach(node)) {
            long heapBytes = jmx.heapAfterCollection();
            for (int first = 0; first < total; first += count) {
                long cpuUs = cpuUs(node);
                step.add(first, count);
                cpuUs = cpuUs(node) - cpuUs;
                long before = heapBytes;
                heapBytes = jmx.heapAfterCollection();
                costs.add(new Cost((double) cpuUs / count, (double) (heapBytes - before) / count));
                System.out.printf(
                        "%,d %s: step=%,d ms heap=%,d MB files=%,d%n",
                        first + count, units, cpuUs / 1000, heapBytes >> 20, node.openFiles());
            }
        }
        Cost early = mean(costs.subList(1, 4));
        Cost late = mean(costs.subList(STEPS - 3, STEPS));
        System.out.printf(
                "| %,d %s | %,.0f | %,.0f | %,.0f | %,.0f |%n",
                total, units, early.cpuUs, late.cpuUs, early.heapBytes, late.heapBytes);
        assertThat(late.cpuUs / early.cpuUs).as("rise of CPU for %s", units).isLessThan(TOLERATED_RATIO);
        assertThat(late.heapBytes / early.heapBytes)
                .as("rise of heap for %s", units)
                .isLessThan(TOLERATED_RATIO);
    }

    private static Cost mean(List<Cost> costs) {
        return new Cost(
                costs.stream().mapToDouble(Cost::cpuUs).average().orElseThrow(),
                costs.stream().mapToDouble(Cost::heapBytes).average().orElseThrow());
    }

    static long cpuUs(GregorProcess node) {
        return node.process().info().totalCpuDuration().orElseThrow().toNanos() / 1000;
    }
}
