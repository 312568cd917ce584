package io.gregor.shell.internal.plugin;

import io.gregor.internal.plugin.Hang;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.output.Details;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the hangs of plugins for the status and for {@code plugin:show}. Immutable. */
public final class HangText {
    private static final int MAX_HANGS = 5;
    private static final int MAX_FRAMES = 40;

    private HangText() {}

    /** A line for each of a plugin's first hangs. */
    public static List<String> warnings(List<Hang> hangs) {
        List<String> lines = new ArrayList<>();
        hangs.stream()
                .collect(Collectors.groupingBy(Hang::plugin, TreeMap::new, Collectors.toList()))
                .forEach((plugin, own) -> {
                    own.stream().limit(MAX_HANGS).map(Hang::line).forEach(lines::add);
                    if (own.size() > MAX_HANGS) {
                        lines.add("plugin=" + plugin + " hangs in " + (own.size() - MAX_HANGS) + " more calls");
                    }
                });
        return lines;
    }

    /** Adds each hang with the current stack of its thread. */
    static Details withStacks(Details details, List<Hang> hangs) {
        List<Details> rows = new ArrayList<>();
        for (Hang hang : hangs) {
            Thread thread = hang.thread();
            List<String> stack = thread == null
                    ? List.of()
                    : Stream.of(thread.getStackTrace())
                            .limit(MAX_FRAMES)
                            .map(frame -> Printable.of(frame.toString()))
                            .toList();
            details.printLines(
                    "\nhangs: " + Printable.of(hang.text() + (thread == null ? "" : "; thread=" + thread.getName())));
            stack.forEach(frame -> details.print("    at " + frame));
            rows.add(new Details()
                    .with("text", hang.text())
                    .with("thread", thread == null ? null : thread.getName())
                    .with("stack", stack));
        }
        return details.with("hangs", rows);
    }
}
