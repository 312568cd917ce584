package io.gregor.itest.faults.hosts;

import io.gregor.itest.faults.Timeline;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds a broker that was fenced early although its process lived. Owned by the main thread. */
final class EarlyFencings {
    private static final Pattern FENCED = Pattern.compile("broker=(\\d+) is fenced early");

    private final Map<Integer, LoggedNumbers> logs = new HashMap<>();
    private Instant checked = Instant.now();

    /** The epoch of a dead process can be fenced while its successor starts, until its session ends. */
    void check(List<HostedNode> nodes, Timeline timeline) {
        Instant since = checked.minus(NodeSettings.SESSION);
        checked = Instant.now();
        for (HostedNode controller : nodes) {
            Path console = controller.home().resolve("console.log");
            for (int broker : logs.computeIfAbsent(controller.id(), id -> new LoggedNumbers(console, FENCED))
                    .take()) {
                String detail = controller + " has fenced node " + broker;
                if (nodes.stream().anyMatch(node -> node.id() == broker && node.hasRunSince(since))) {
                    timeline.finding("fenced-alive", detail + ", whose process lived");
                } else {
                    timeline.note("fenced-early", detail);
                }
            }
        }
    }
}
