package io.gregor.plugins.internal.cfg;

import io.gregor.internal.plugin.Plugins.State;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.spelling.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Time;

/** Lists the {@code .cfg} files that have no effect, each with the reason. Owned by the deployer thread. */
public final class UnappliedFiles {
    private static final int MOST_NAMED = 5;

    private final ConfiguredStart starts;
    private final PluginConfigurations configurations;
    private final Consumer<PluginBundle> report;
    private final Time time;
    private Map<String, PluginBundle> byPid = Map.of();

    /** The consumer gets a file when it is added to the list, or is refused for a new reason. */
    public UnappliedFiles(ConfiguredStart starts, Consumer<PluginBundle> report, Time time) {
        this.starts = starts;
        this.configurations = starts.configurations();
        this.report = report;
        this.time = time;
    }

    /** The rows for the plugin list. */
    public Collection<PluginBundle> shown() {
        return byPid.values();
    }

    /** Compares the files with the values of these plugins. */
    public void update(List<PluginBundle> plugins) {
        Map<String, PluginBundle> rows = new TreeMap<>();
        Set<String> read = pids(plugins);
        plugins.stream()
                .filter(UnappliedFiles::runs)
                .forEach(plugin -> add(rows, plugin, configurations.choice(plugin)));
        configurations.folder().byPid().forEach((pid, content) -> {
            RefusedChangeException why = content.refusal();
            if (why != null) {
                rows.putIfAbsent(pid, row(pid, State.BROKEN, why.line()));
            } else if (!read.contains(pid)) {
                rows.put(pid, row(pid, State.WAITING, unmatched(pid, read)));
            }
        });
        rows.keySet().removeIf(configurations::isOnTrial);
        rows.replaceAll(this::reported);
        byPid = rows;
    }

    /** Refuses a PID that none of these plugins reads. */
    public void checkRead(String pid, List<PluginBundle> plugins) throws RefusedChangeException {
        Set<String> read = pids(plugins);
        if (!read.contains(pid)) {
            throw new RefusedChangeException(
                    "no plugin reads file=" + pid + CfgFile.ENDING,
                    "roll it out together with its plugin" + nearest(pid, read));
        }
    }

    private Set<String> pids(List<PluginBundle> plugins) {
        Set<String> read = new TreeSet<>();
        for (PluginBundle plugin : plugins) {
            if (plugin.state() == State.BROKEN) {
                read.addAll(starts.pids(plugin));
            } else if (runs(plugin)) {
                read.addAll(configurations.choice(plugin).pids());
            }
        }
        return read;
    }

    private static boolean runs(PluginBundle plugin) {
        return plugin.bundle() != null
                && !Set.of(State.BROKEN, State.BEHIND, State.LEAVING).contains(plugin.state());
    }

    private void add(Map<String, PluginBundle> rows, PluginBundle plugin, CfgChoice choice) {
        CfgValues given = configurations.given(plugin);
        Map<String, String> refusals = new TreeMap<>(choice.refusals());
        for (String pid : choice.wanted().differences(given)) {
            rows.putIfAbsent(
                    pid,
                    row(
                            pid,
                            State.WAITING,
                            "plugin=" + plugin.name() + " is on trial or stopped; the file applies afterwards"));
            configurations
                    .refusal(plugin)
                    .ifPresent(why -> refusals.put(pid, why + "; correct the file and save it again"));
        }
        if (choice.wanted().equals(given)) { // only a new secret can have been refused
            configurations
                    .refusal(plugin)
                    .ifPresent(why -> given.byPid()
                            .keySet()
                            .forEach(pid -> refusals.put(pid, why + "; correct the secret, and save the file again")));
        }
        refusals.forEach((pid, why) -> {
            String effect = given.byPid().containsKey(pid) ? " keeps its previous values: " : " does not get it: ";
            rows.put(pid, row(pid, State.BROKEN, "plugin=" + plugin.name() + effect + why));
        });
    }

    private static String unmatched(String pid, Set<String> read) {
        return "no deployed plugin has pid=" + pid + "; deploy its plugin" + nearest(pid, read)
                + "; Gregor's own bundles and plugins take their settings from config:set";
    }

    private static String nearest(String pid, Set<String> read) {
        String nearest = read.stream()
                .sorted(Comparator.comparing((String other) -> !other.endsWith("." + pid))
                        .thenComparingInt(other -> EditDistance.between(pid, other)))
                .limit(MOST_NAMED)
                .collect(Collectors.joining(","));
        return nearest.isEmpty() ? "" : ", or name the file after one of pids=" + nearest;
    }

    private PluginBundle row(String pid, State state, String reason) {
        return PluginBundle.ofFile(configurations.folder().file(pid), state, reason, time.milliseconds());
    }

    private PluginBundle reported(String pid, PluginBundle row) {
        PluginBundle known = byPid.get(pid);
        if (known == null
                || known.state() != row.state()
                || (row.state() == State.BROKEN && !known.reason().equals(row.reason()))) {
            report.accept(row);
            return row;
        }
        known.become(row.state(), row.reason(), row.sinceMs());
        return known;
    }
}
