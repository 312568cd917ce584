package io.gregor.shell.internal.replica;

import io.gregor.internal.replication.Reassignment;
import io.gregor.internal.replication.Reassignment.Copy;
import io.gregor.internal.replication.Reassignment.Progress;
import io.gregor.internal.replication.ReplicationView;
import io.gregor.shell.internal.DurationText;
import io.gregor.shell.internal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** The output of {@code reassignment:list}. Immutable. */
public final class ReassignmentText {
    private static final int BAR_WIDTH = 16;
    private static final long SECOND_MS = 1_000;

    private ReassignmentText() {}

    /** One row for each copy, and the total of the rows that match the filters. */
    public static String list(ReplicationView.Report<Reassignment> report, List<String> filters) {
        Table table = new Table("TOPIC", "PART", "FROM", "TO", "BROKER", "PROGRESS", "SIZE", "RATE", "LEFT", "CAUSE")
                .alignRight("SIZE", "RATE", "LEFT");
        Predicate<Object[]> filter = table.filter(filters);
        if (report.rows().isEmpty()) {
            return "no reassignment is in progress";
        }
        List<Copy> shown = new ArrayList<>();
        for (Reassignment reassignment : report.rows()) {
            for (Copy copy : reassignment.copies()) {
                Object[] row = row(reassignment, copy);
                if (filter.test(row)) {
                    table.add(row);
                    shown.add(copy);
                }
            }
        }
        return table.draw()
                + total(shown)
                + Advice.text(shown.stream().map(Copy::replica).toList(), report.unanswered());
    }

    private static Object[] row(Reassignment reassignment, Copy copy) {
        Optional<Progress> progress = copy.progress();
        boolean isDone = copy.replica().outOfSync().isEmpty();
        return new Object[] {
            reassignment.partition().topic(),
            reassignment.partition().partition(),
            Cells.ids(reassignment.from().stream().sorted().toList()),
            Cells.ids(reassignment.to()),
            copy.replica().brokerId(),
            isDone ? bar(100) : progress.map(known -> bar(percent(known))).orElse(Cells.UNKNOWN),
            progress.map(known -> Cells.bytes(known.totalBytes())).orElse(Cells.UNKNOWN),
            isDone ? Cells.NONE : progress.map(ReassignmentText::rate).orElse(Cells.UNKNOWN),
            isDone ? "done" : progress.map(known -> time(known.leftMs())).orElse(Cells.UNKNOWN),
            Cells.cause(copy.replica())
        };
    }

    private static String total(List<Copy> copies) {
        List<Progress> known =
                copies.stream().flatMap(copy -> copy.progress().stream()).toList();
        if (known.isEmpty()) {
            return "";
        }
        Progress sum = known.stream().reduce(Progress::plus).orElseThrow();
        OptionalLong leftMs = Reassignment.leftMs(copies);
        String outlook;
        if (known.size() < copies.size()) {
            outlook = "no sizes for " + Cells.count(copies.size() - known.size(), "other replica");
        } else if (leftMs.isPresent()) {
            outlook = "about " + time(leftMs) + " left";
        } else {
            outlook = "no estimate, as a broker is not catching up";
        }
        return "\n\n" + Cells.count(known.size(), "replica") + ": " + Cells.bytes(sum.copiedBytes()) + " of "
                + Cells.bytes(sum.totalBytes()) + " copied at " + rate(sum)
                + (sum.producedPerSecond() > 0 ? ", producers add " + Cells.bytes(sum.producedPerSecond()) + "/s" : "")
                + "; " + outlook;
    }

    /** Only a member of the ISR is complete, whatever the sizes are. */
    private static int percent(Progress progress) {
        return (int) Math.min(99, 100 * progress.copiedBytes() / Math.max(1, progress.totalBytes()));
    }

    private static String bar(int percent) {
        int filled = percent * BAR_WIDTH / 100;
        return String.format(Locale.ROOT, "[%s%s] %3d%%", "#".repeat(filled), ".".repeat(BAR_WIDTH - filled), percent);
    }

    private static String rate(Progress progress) {
        return Cells.bytes(progress.bytesPerSecond()) + "/s";
    }

    private static String time(OptionalLong ms) {
        return ms.isPresent() ? DurationText.text(Math.max(SECOND_MS, ms.getAsLong())) : Cells.UNKNOWN;
    }
}
