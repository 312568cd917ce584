import io.gregor.testkit.Commands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Runs each target's suite in turn, and prints the medians. Owned by the main thread. */
final class Comparison {
    /** The first two count from the launch of the JVM. A later class counts from the end of the test before to the start of its own. */
    private record Run(double firstRecordMs, double suiteMs, double laterClassMs, double slowestLaterClassMs) {}

    private final List<Run> gregor = new ArrayList<>();
    private final List<Run> spring = new ArrayList<>();

    public static void main(String[] args) {
        Comparison all = new Comparison();
        Run uncached = run("Gregor", "with an empty cache");
        for (int run = 1; run <= Integer.parseInt(args[0]); run++) {
            all.gregor.add(run("Gregor", run + "/" + args[0]));
            all.spring.add(run("Spring", run + "/" + args[0]));
        }
        System.out.println("| ms | gregor-junit | spring-kafka-test | ratio | goal |\n|---|--:|--:|--:|---|");
        all.print("until the first record", Run::firstRecordMs, "<= 0.7");
        all.print("a suite of 20 classes", Run::suiteMs, "<= 0.25");
        all.print("the start of a later class", Run::laterClassMs, "<= 300 ms");
        all.print("the slowest of these starts", Run::slowestLaterClassMs, "");
        System.out.printf(
                "%nOne run with an empty cache: %,.0f ms until the first record, %,.0f ms for the suite.%n", uncached.firstRecordMs(), uncached.suiteMs());
    }

    private static Run run(String target, String number) {
        String classPath = ".:" + Commands.text(Path.of(target + ".path"));
        long launchMs = System.currentTimeMillis();
        String output = Commands.run(List.of(Commands.jdkTool("java"), "-Dgregor.junit.cache=cache", "-cp", classPath, "Suite", target));
        long suiteMs = System.currentTimeMillis() - launchMs;
        long[] begun = times(output, "begun=");
        long[] ended = times(output, "ended=");
        double[] later = IntStream.range(1, begun.length).mapToDouble(i -> begun[i] - ended[i - 1]).sorted().toArray();
        Run run = new Run(times(output, "stored=")[0] - launchMs, suiteMs, median(DoubleStream.of(later)), later[later.length - 1]);
        System.err.println(number + " " + target + ": " + run);
        return run;
    }

    private static long[] times(String output, String event) {
        return output.lines()
                .filter(line -> line.startsWith(event))
                .mapToLong(line -> Long.parseLong(line.substring(event.length())))
                .toArray();
    }

    private void print(String name, ToDoubleFunction<Run> figure, String goal) {
        double[] ours = gregor.stream().mapToDouble(figure).toArray();
        double[] theirs = spring.stream().mapToDouble(figure).toArray();
        double ratio = median(IntStream.range(0, ours.length).mapToDouble(i -> ours[i] / theirs[i]));
        System.out.printf(
                "| %s | %,.0f | %,.0f | %.2f | %s |%n", name, median(DoubleStream.of(ours)), median(DoubleStream.of(theirs)), ratio, goal);
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
