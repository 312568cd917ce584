package io.gregor.benchmarks.cluster;

import io.gregor.testkit.Commands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The CPU time of a load by kind of thread. Shared: any thread. */
public final class ThreadProfile {
    private static final Pattern DUMPED_THREAD = Pattern.compile("(?m)^\"(.*)\".* nid=(\\w+)");
    private static final double SMALLEST_SHARE = 0.002;

    private final List<Sample> samples = new ArrayList<>();

    private record Sample(Cluster cluster, CpuTime cpu, double work) {}

    public synchronized void add(Cluster cluster, CpuTime cpu, double work) {
        samples.add(new Sample(cluster, cpu, work));
    }

    /** One table for each target. Takes a thread dump of each running node for the full names. */
    public synchronized String markdown(String load, String unit) throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder();
        for (Cluster cluster : samples.stream().map(Sample::cluster).distinct().toList()) {
            Map<String, Double> micros = microsByKind(cluster);
            double total =
                    micros.values().stream().mapToDouble(Double::doubleValue).sum();
            text.append("\n" + Report.line(cluster.target() + ": " + load, "CPU per " + unit + ", us", "%")
                    + "|---|---:|---:|\n");
            micros.entrySet().stream()
                    .filter(kind -> kind.getValue() > total * SMALLEST_SHARE)
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .map(kind -> Report.line(
                            kind.getKey(),
                            Report.figure(kind.getValue()),
                            Report.figure(100 * kind.getValue() / total)))
                    .forEach(text::append);
        }
        return text.toString();
    }

    private Map<String, Double> microsByKind(Cluster cluster) throws IOException, InterruptedException {
        Map<Long, String> kinds = new HashMap<>();
        for (long pid : cluster.runningPids()) {
            kinds.putAll(kinds(Commands.run(List.of(Commands.jdkTool("jcmd"), Long.toString(pid), "Thread.print"))));
        }
        List<Sample> own = samples.stream()
                .filter(sample -> sample.cluster().equals(cluster))
                .toList();
        double work = own.stream().mapToDouble(Sample::work).sum();
        Map<String, Double> micros = new HashMap<>();
        for (Sample sample : own) {
            sample.cpu()
                    .threadsNs()
                    .forEach((task, ns) ->
                            micros.merge(kinds.getOrDefault(task.id(), task.name()), ns / 1e3 / work, Double::sum));
        }
        return micros;
    }

    /** The names in a thread dump without their numbers and paths, by the id of the thread in Linux. */
    static Map<Long, String> kinds(String dump) {
        Map<Long, String> kinds = new HashMap<>();
        for (Matcher thread = DUMPED_THREAD.matcher(dump); thread.find(); ) {
            kinds.put(Long.decode(thread.group(2)), thread.group(1).replaceAll("-/.*|[-#]\\d+|\\d+$", ""));
        }
        return kinds;
    }
}
