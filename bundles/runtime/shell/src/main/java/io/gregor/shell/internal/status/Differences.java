package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.NOTICE;
import static io.gregor.internal.status.Condition.Level.WARNING;

import io.gregor.internal.node.Role;
import io.gregor.internal.status.Condition;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the listeners and plugins that some brokers have and others lack. Immutable. */
record Differences(Survey survey) {
    static final String LISTENER = "listener";

    List<Condition> conditions() {
        boolean isRollingOut = survey.reported().anyMatch(one -> one.check().equals(Condition.ROLLOUT));
        return Stream.concat(listeners(), isRollingOut ? Stream.empty() : plugins())
                .filter(one -> !one.nodes().isEmpty())
                .toList();
    }

    private Stream<Condition> listeners() {
        return survey.listeners().values().stream()
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .map(name -> Condition.of(
                                WARNING,
                                LISTENER,
                                name,
                                "listener=" + name + " is missing, so its clients cannot reach this broker",
                                "listener:list --cluster")
                        .withNodes(lacking(survey.listeners(), LISTENER, name)));
    }

    private Stream<Condition> plugins() {
        Map<Integer, Set<String>> names = new TreeMap<>();
        Map<String, NodeState.LivePlugin> all = new TreeMap<>();
        survey.nodes().forEach(answer -> answer.value()
                .filter(state ->
                        state.unready().isEmpty() && answer.node().roles().contains(Role.BROKER))
                .map(NodeState::plugins)
                .ifPresent(plugins -> {
                    names.put(
                            answer.node().id(),
                            plugins.stream().map(NodeState.LivePlugin::name).collect(Collectors.toSet()));
                    plugins.forEach(plugin -> all.putIfAbsent(plugin.name(), plugin));
                }));
        return all.values().stream().map(plugin -> missing(plugin, names));
    }

    /** Describes where a plugin is missing. One that only a minority has is taken for an experiment. */
    private Condition missing(NodeState.LivePlugin plugin, Map<Integer, Set<String>> names) {
        String name = plugin.name();
        List<Integer> having = names.entrySet().stream()
                .filter(broker -> broker.getValue().contains(name))
                .map(Map.Entry::getKey)
                .toList();
        return Condition.of(
                        2 * having.size() >= names.size() ? WARNING : NOTICE,
                        PluginRules.PLUGIN,
                        name,
                        "plugin=" + name + " is missing, but live on broker " + StatusText.few(having),
                        plugin.shipped()
                                ? "plugin:enable " + name.substring(name.lastIndexOf('.') + 1) + " --cluster"
                                : "plugin:rollout " + Condition.word(name))
                .withNodes(lacking(names, PluginRules.PLUGIN, name))
                .runningOn(having.stream().filter(survey::isLocal).findFirst().orElse(having.get(0)));
    }

    /** Returns the brokers without this name, apart from those that restart or have reported the reason themselves. */
    private List<Integer> lacking(Map<Integer, Set<String>> names, String check, String name) {
        Set<Integer> explained = new HashSet<>(survey.restarting());
        survey.reported()
                .filter(one -> one.needsOperator()
                        && one.check().equals(check)
                        && one.subject().equals(name))
                .forEach(one -> explained.addAll(one.nodes()));
        return names.entrySet().stream()
                .filter(broker -> !broker.getValue().contains(name) && !explained.contains(broker.getKey()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
