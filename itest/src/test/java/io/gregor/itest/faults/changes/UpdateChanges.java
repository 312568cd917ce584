package io.gregor.itest.faults.changes;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Schedule;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.update.NextRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Owned by the thread of the changes; any thread may ask for the rounds. The voters take turns to update all bundles and
 * to undo that. A round counts when both commands have succeeded. If the undo does not, the node keeps the new release,
 * also through a restart, and tries again in its next turn.
 *
 * <p>A node keeps a real release until its next turn, so that both releases meet the faults, and each other.
 */
final class UpdateChanges {
    private static final String REBUILT_VERSION = "9.0.1";
    private static final String WATCH = " --for 500ms";
    private static final String REFUSAL = "the node stays with ";
    private static final Pattern BUSY = Pattern.compile("in flight|not ready|starting or stopping|the node stops");
    private static final Duration AFTER_A_MISS = Duration.ofSeconds(1);

    /** Why a turn has ended early. */
    private enum Miss {
        AWAY("node away"),
        BUSY("refused as busy or not ready"),
        REFUSED("refused otherwise"),
        INTERRUPTED("interrupted");

        private final String words;

        Miss(String words) {
            this.words = words;
        }
    }

    private static final class Missed extends Exception {
        private static final long serialVersionUID = 1;

        private final Miss kind;

        Missed(Miss kind, String detail) {
            super(kind.words + ": " + detail);
            this.kind = kind;
        }
    }

    /** Taken after a round. {@code round} counts the rounds of all nodes. */
    private record Sample(Node node, long pid, int round, Footprint footprint) {}

    private final Testbed testbed;
    private final Steps steps;
    private final Optional<Path> realRelease;
    private final AtomicInteger rounds = new AtomicInteger();
    private final Map<Miss, Integer> misses = new EnumMap<>(Miss.class);
    private final Set<Node> updated = new HashSet<>();
    private final List<Node> nodeOfRound = new ArrayList<>();
    private final List<Sample> samples = new ArrayList<>();
    private NextRelease release;
    private int turns;

    /** Without a real release, the nodes update to a build of their own bundles with another version. */
    UpdateChanges(Testbed testbed, Steps steps, Optional<Path> realRelease) {
        this.realRelease = realRelease;
        this.testbed = testbed;
        this.steps = steps;
    }

    int rounds() {
        return rounds.get();
    }

    String takeTurn() {
        Node node = testbed.voters().get(turns++ % testbed.voters().size());
        NextRelease next = release(node);
        Pattern runsNext = Pattern.compile("(?m)^running +" + Pattern.quote(next.version()));
        long beginMs = steps.nowMs();
        try {
            if (!runsNext.matcher(show(node)).find()) {
                updated.remove(node);
                order(node, "update:apply " + next.directory() + WATCH);
                updated.add(node);
                if (realRelease.isPresent()) {
                    return node + ", updated to " + next.version();
                }
            }
            order(node, "update:undo" + WATCH);
        } catch (Missed missed) {
            misses.merge(missed.kind, 1, Integer::sum);
            if (missed.kind != Miss.BUSY && steps.isHealthySince(beginMs)) {
                throw new IllegalStateException(node + " of a healthy cluster, " + missed.getMessage(), missed);
            }
            Schedule.pass(AFTER_A_MISS);
            return node + ", " + missed.getMessage();
        }
        if (!updated.remove(node)) {
            return node + ", an interrupted update undone";
        }
        nodeOfRound.add(node);
        return node + ", the update undone: round=" + rounds.incrementAndGet() + measure(node);
    }

    /** The homes' parent is a path that only root can change, wherever the run's directory is. */
    private NextRelease release(Node node) {
        if (release == null) {
            try {
                Path parent = node.home().getParent();
                release = realRelease.isPresent()
                        ? NextRelease.copyOf(realRelease.get(), parent)
                        : NextRelease.in(parent, REBUILT_VERSION).changing(NextRelease.ALL);
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        }
        return release;
    }

    private static String show(Node node) throws Missed {
        try {
            return PluginRow.shell(node, "update:show");
        } catch (RuntimeException away) {
            throw new Missed(Miss.AWAY, lastLine(String.valueOf(away.getMessage())));
        }
    }

    private static void order(Node node, String command) throws Missed {
        String name = command.split(" ")[0] + ": ";
        Finished reply;
        try {
            reply = node.shell(command);
        } catch (RuntimeException lost) {
            throw new Missed(Miss.INTERRUPTED, name + "no result");
        }
        if (reply.status() != 0) {
            String line = lastLine(reply.output());
            Miss refusal = BUSY.matcher(line).find() ? Miss.BUSY : Miss.REFUSED;
            throw new Missed(line.startsWith(REFUSAL) ? refusal : Miss.INTERRUPTED, name + line);
        }
    }

    private static String lastLine(String output) {
        return output.strip().lines().reduce("", (earlier, later) -> later);
    }

    /** Returns a remark if a fault prevents it. */
    private String measure(Node node) {
        long pid = node.pid();
        try {
            // jcmd attaches with a signal, which would end a JVM that has only just begun.
            show(node);
            samples.add(new Sample(node, pid, rounds(), footprint(node, pid)));
            return "";
        } catch (UncheckedIOException | Missed fault) {
            return "; not measured: " + fault.getMessage();
        }
    }

    private Footprint footprint(Node node, long pid) {
        try {
            return Footprint.of(pid, testbed.directory().resolve("histogram-" + node.id() + ".txt"));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }

    /** Notes the counts, and what each node held in the life of its process that has the most measured rounds. */
    void report() {
        if (turns == 0) {
            return;
        }
        testbed.timeline()
                .note(
                        "updates",
                        Stream.of(Miss.values())
                                .map(miss -> ", " + miss.words + " " + misses.getOrDefault(miss, 0))
                                .collect(Collectors.joining("", "rounds " + rounds(), "")));
        testbed.voters().forEach(node -> testbed.timeline().note("footprint", node + ", " + footprints(node)));
    }

    private String footprints(Node node) {
        List<Sample> life = samples.stream()
                .filter(sample -> sample.node() == node)
                .collect(Collectors.groupingBy(Sample::pid))
                .values()
                .stream()
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
        if (life.size() < 2) {
            return "no process has lived for two measured rounds";
        }
        Sample first = life.get(0);
        Sample last = life.get(life.size() - 1);
        List<Footprint> footprints = new ArrayList<>(List.of(first.footprint(), last.footprint()));
        if (last.pid() == node.pid()) {
            footprints.add(footprint(node, last.pid()));
        }
        return "after the first and the last of %d rounds in one process (of %d), and without clients: %s"
                .formatted(
                        Collections.frequency(nodeOfRound.subList(first.round() - 1, last.round()), node),
                        Collections.frequency(nodeOfRound, node),
                        Footprint.compare(footprints));
    }

    void deleteRelease() {
        if (release != null) {
            try {
                Utils.delete(release.directory().toFile());
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        }
    }
}
