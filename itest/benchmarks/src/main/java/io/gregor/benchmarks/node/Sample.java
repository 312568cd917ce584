package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.CpuTime;
import io.gregor.benchmarks.cluster.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** One run of a case on one target: the CPU time of its nodes, the work done, and the figures for the table. Immutable. */
record Sample(CpuTime cpu, double seconds, double work, List<Figure> figures) {
    private static final double WARM_COMPILER_PERCENT = 10;

    record Figure(String metric, double amount, Goal goal) {}

    /** Measures a step that returns how much work it has done. */
    static Sample of(Cluster cluster, Callable<Number> step) throws Exception {
        List<Long> pids = cluster.pids();
        CpuTime before = CpuTime.of(pids);
        long startNs = System.nanoTime();
        double work = step.call().doubleValue();
        double seconds = Steps.secondsSince(startNs);
        return new Sample(CpuTime.of(pids).since(before), seconds, work, List.of());
    }

    double microsPerUnit() {
        return cpu.micros() / work;
    }

    /** Whether the JIT compilers took more of the CPU than they do in a warm JVM. */
    boolean isCompiling() {
        return cpu.compilerPercent() > WARM_COMPILER_PERCENT;
    }

    /** For the growth of a cost: the JIT compilers' work does not belong to the size at which it happens. */
    double microsPerUnitWithoutCompilers() {
        return cpu.microsWithoutCompilers() / work;
    }

    double unitsPerSecond() {
        return work / seconds;
    }

    /** Adds the figures of work that counts in MB. */
    Sample withBulkFigures(Goal cpuGoal, Goal throughputGoal) {
        return withCpu("CPU per GB, s", 1e-3, cpuGoal).with("MB/s", unitsPerSecond(), throughputGoal);
    }

    /** Adds the CPU time with and without the JIT compilers. {@code scale} turns microseconds for each unit into the metric. */
    Sample withCpu(String metric, double scale, Goal goal) {
        return with(metric, scale * microsPerUnit())
                .with("the same without the JIT compilers", scale * microsPerUnitWithoutCompilers(), goal);
    }

    Sample with(String metric, double amount) {
        return with(metric, amount, Goal.NONE);
    }

    Sample with(String metric, double amount, Goal goal) {
        List<Figure> more = new ArrayList<>(figures);
        more.add(new Figure(metric, amount, goal));
        return new Sample(cpu, seconds, work, List.copyOf(more));
    }
}
