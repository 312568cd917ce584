package io.gregor.itest.faults.run;

import io.gregor.itest.WarmClassArchive;
import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Result;
import io.gregor.itest.faults.Timeline;
import io.gregor.itest.faults.changes.BalanceChanges;
import io.gregor.itest.faults.changes.Changes;
import io.gregor.itest.faults.changes.DeadLetterChanges;
import io.gregor.itest.faults.changes.RecordFilterChanges;
import io.gregor.itest.faults.changes.Recreation;
import io.gregor.itest.faults.changes.Tiering;
import io.gregor.itest.faults.clock.Clocks;
import io.gregor.itest.faults.disk.Disks;
import io.gregor.itest.faults.hosts.Hosts;
import io.gregor.itest.faults.hosts.NetworkFaults;
import io.gregor.itest.faults.hosts.ProcessFaults;
import io.gregor.itest.faults.mistakes.ForgottenThrottle;
import io.gregor.itest.faults.mistakes.Mistakes;
import io.gregor.itest.faults.mistakes.SecondDisk;
import io.gregor.itest.faults.report.Report;
import io.gregor.itest.faults.work.Clients;
import io.gregor.testkit.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Owned by the main thread. Makes one run, inside the namespaces that {@code itest/faults/run} has created. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        if (List.of(arguments).contains("--list")) {
            list("faults", Part::faults);
            list("changes", part -> part.changes(false));
            list("changes with --kafka", part -> part.changes(true));
            return;
        }
        try {
            System.exit(run(Options.read()).isPassed() ? 0 : 1);
        } catch (IllegalArgumentException badOption) {
            System.err.println("faults: " + badOption.getMessage());
        } catch (Throwable failure) {
            failure.printStackTrace();
        }
        System.exit(2);
    }

    private static List<Part> parts(int updates, Optional<Path> updateTo) {
        return List.of(
                new ProcessFaults(),
                new NetworkFaults(),
                new Disks(),
                new Clocks(),
                new Mistakes(),
                new SecondDisk(),
                new ForgottenThrottle(),
                new Changes(updates, updateTo),
                new Recreation(),
                new Tiering(),
                new RecordFilterChanges(),
                new DeadLetterChanges(),
                new BalanceChanges());
    }

    private static void list(String title, Function<Part, List<Fault>> kinds) {
        System.out.println(title + ": " + String.join(" ", Selection.names(parts(0, Optional.empty()), kinds)));
    }

    private static Result run(Options options) throws IOException {
        Hosts.Plan plan = options.plan();
        Program program = plan.program();
        Selection selection = Selection.of(
                parts(options.updates(), options.updateTo()), options.faults(), options.changes(), program.isKafka());
        if ((Changes.usesBoringSsl() || Changes.usesRelay())
                && selection.parts().stream().noneMatch(Changes.class::isInstance)) {
            throw new IllegalArgumentException((Changes.usesRelay() ? "--relay" : "--boringssl")
                    + " needs a run with TLS; add a change such as --changes certificates");
        }
        print(options.command());
        print("starting " + plan.voters() + " nodes of " + program.name() + " in " + plan.directory());
        if (!program.isKafka()) {
            WarmClassArchive.ensure();
        }
        Result result = new Run(options, selection, new Clients(), new Timeline(Main::print)).run();
        Path report = plan.directory().resolve("report.html");
        Ledger.append(result, plan.directory());
        Report.write(result, report);
        print(result.counts().entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        print("%s seed=%s findings=%s report=%s"
                .formatted(
                        Ledger.verdict(result), plan.seed(), result.findings().size(), report));
        return result;
    }

    private static void print(String line) {
        System.out.printf("%tT %s%n", LocalTime.now(), line);
    }
}
