package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Locale;

/** Prints the plan between two unpacked distributions for {@code .ci/release}, without a node. Immutable. */
public final class UpdatePlanPrinter {
    private static final String ROW = "%-32s %-11s %s%n";

    private UpdatePlanPrinter() {}

    /** Takes the folder of the old distribution, and that of the new one. */
    public static void main(String[] folders) throws Exception {
        print(
                UpdatePlan.between(Distribution.in(Path.of(folders[0])), Distribution.in(Path.of(folders[1]))),
                System.out);
    }

    private static void print(UpdatePlan plan, PrintStream out) {
        out.printf(ROW, "PART", "HOW", "EFFECT");
        for (Change change : plan.changes()) {
            out.printf(
                    ROW,
                    change.part(),
                    change.way().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    change.effect());
        }
        out.println(plan.parts(Way.RESTART).isEmpty() ? "no restart is needed" : "a restart is needed");
    }
}
