package io.gregor.tools.demo;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws the replicas as boxes side by side, within 80 columns. Immutable. */
final class ClusterDrawing {
    static final String INDENT = "     ";

    private static final int BOX_LINES = 4;
    private static final int INNER_WIDTH = 21;

    private ClusterDrawing() {}

    static String of(List<ReplicaView> replicas, Screen screen) {
        return IntStream.range(0, BOX_LINES)
                .mapToObj(line -> replicas.stream()
                        .map(replica ->
                                screen.paint(replica.state().color, box(replica).get(line)))
                        .collect(Collectors.joining("  ", INDENT, "")))
                .collect(Collectors.joining("\n"));
    }

    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static List<String> box(ReplicaView replica) {
        String offset = replica.endOffset().isPresent()
                ? "end offset " + count(replica.endOffset().getAsLong())
                : "";
        return List.of(
                "╭" + fill("─ broker " + replica.broker() + " ", "─") + "╮",
                "│" + fill("  " + replica.state().label, " ") + "│",
                "│" + fill("  " + offset, " ") + "│",
                "╰" + fill("─ " + replica.address() + " ", "─") + "╯");
    }

    private static String fill(String text, String filler) {
        return text + filler.repeat(Math.max(0, INNER_WIDTH - text.length()));
    }
}
