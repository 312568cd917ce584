package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.Command;
import io.gregor.benchmarks.cluster.CpuTime;
import io.gregor.benchmarks.cluster.LoggedErrors;
import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Report;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.benchmarks.cluster.Target;
import io.gregor.benchmarks.cluster.ThreadProfile;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the cases of a load on the targets in turn. A case that fails on a target is noted in the table and is not tried
 * there again. Owned by the main thread.
 */
final class Runs {
    private static final int MAX_REPEATS = 2;

    private final Load load;
    private final Options options;
    private final List<Load.Case> cases;
    private final List<Cluster> clusters;
    private final Table table;
    private final LoggedErrors errors = new LoggedErrors();
    private final Map<Load.Case, ThreadProfile> profiles = new LinkedHashMap<>();
    private final Map<Target, List<CpuTime>> cpuTimes = new EnumMap<>(Target.class);

    Runs(Load load, Options options) {
        this.load = load;
        this.options = options;
        cases = load.cases().stream()
                .filter(each -> options.wantsCase(each.name()))
                .toList();
        clusters = Cluster.of(load.shape(), options).stream()
                .filter(cluster -> load.runsOn(cluster.target()))
                .toList();
        table = new Table(cases.stream().map(Load.Case::name).toList(), options.has("--baseline"));
    }

    Shape shape() {
        return load.shape();
    }

    boolean hasCases() {
        return !cases.isEmpty() && !clusters.isEmpty();
    }

    boolean isComplete() {
        return table.isComplete();
    }

    /** Runs all cases, and returns their table with the share of the JIT compilers and, if wanted, the threads. */
    String run() {
        clusters.forEach(this::prepare);
        warmUp();
        int runs = options.number("--runs");
        for (int run = 0; run < runs; run++) {
            for (Load.Case each : cases) {
                for (Cluster cluster : Steps.inTurn(clusters, run)) {
                    int index = run;
                    takeSteady(each, cluster, "run " + (run + 1) + "/" + runs)
                            .ifPresent(sample -> keep(each, cluster, index, sample));
                }
            }
        }
        return table.markdown() + compilerShares() + (options.has("--threads") ? threads() : "");
    }

    private void prepare(Cluster cluster) {
        try {
            if (load.shape() != Shape.FRESH_NODE) {
                cluster.startOrAttach();
            }
            errors.skip(cluster);
            load.prepare(cluster);
        } catch (Exception e) {
            cases.forEach(each -> fail(each, cluster, e));
        }
    }

    /** Goes through all cases in each round, because one case can throw away the code that was compiled for another. */
    private void warmUp() {
        List<Cluster> cold = new ArrayList<>(clusters);
        for (long left = WarmUp.scaled(options, load.maxWarmUps()); left > 0; left--) {
            Set<Cluster> compiling = new HashSet<>();
            for (Load.Case each : cases) {
                for (Cluster cluster : cold) {
                    if (take(each, cluster, "warm-up")
                            .filter(Sample::isCompiling)
                            .isPresent()) {
                        compiling.add(cluster);
                    }
                }
            }
            cold.retainAll(compiling);
        }
    }

    private Optional<Sample> takeSteady(Load.Case each, Cluster cluster, String round) {
        Optional<Sample> sample = take(each, cluster, round);
        int repeats = load.isSteady() && options.number("--warmup-percent") > 0 ? MAX_REPEATS : 0;
        for (; repeats > 0 && sample.filter(Sample::isCompiling).isPresent(); repeats--) {
            sample = take(each, cluster, round + " again");
        }
        return sample;
    }

    private Optional<Sample> take(Load.Case each, Cluster cluster, String round) {
        if (table.hasFailed(each.name(), cluster.target()) || !load.runsOn(cluster.target(), each)) {
            return Optional.empty();
        }
        try {
            Machine.settle(clusters);
            Sample sample = each.measurement().take(cluster);
            errors.check(cluster);
            Steps.progress(each.name() + ", " + round + ", " + cluster.target() + ": " + summary(sample));
            return Optional.of(sample);
        } catch (Exception e) {
            fail(each, cluster, e);
            return Optional.empty();
        }
    }

    private void keep(Load.Case each, Cluster cluster, int run, Sample sample) {
        sample.figures().forEach(figure -> table.add(each.name(), cluster.target(), run, figure));
        profiles.computeIfAbsent(each, key -> new ThreadProfile()).add(cluster, sample.cpu(), sample.work());
        cpuTimes.computeIfAbsent(cluster.target(), key -> new ArrayList<>()).add(sample.cpu());
    }

    private void fail(Load.Case each, Cluster cluster, Exception fault) {
        Steps.progress(each.name() + ", " + cluster.target() + ": failed: " + Command.reason(fault));
        table.fail(each.name(), cluster.target(), Command.reason(fault));
    }

    private static String summary(Sample sample) {
        return sample.figures().stream()
                        .map(figure -> figure.metric() + " = " + Report.figure(figure.amount()) + "; ")
                        .collect(Collectors.joining())
                + "JIT " + Math.round(sample.cpu().compilerPercent()) + " %";
    }

    private String compilerShares() {
        List<String> shares = new ArrayList<>();
        cpuTimes.forEach((target, times) -> {
            double[] percents =
                    times.stream().mapToDouble(CpuTime::compilerPercent).toArray();
            shares.add(String.format(
                    Locale.ROOT,
                    "%s %.0f %% (at most %.0f %%)",
                    target,
                    Report.quantile(percents, 0.5),
                    Report.quantile(percents, 1)));
        });
        return shares.isEmpty() ? "" : "\nThe JIT compilers' share of the CPU: " + String.join(", ", shares) + ".\n";
    }

    private String threads() {
        StringBuilder text = new StringBuilder();
        profiles.forEach((each, profile) -> {
            try {
                text.append(profile.markdown(each.name(), each.unit()));
            } catch (Exception e) {
                Steps.progress(each.name() + ": no CPU time by thread: " + Command.reason(e));
            }
        });
        return text.toString();
    }
}
