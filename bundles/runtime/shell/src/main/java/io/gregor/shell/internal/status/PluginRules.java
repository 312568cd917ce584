package io.gregor.shell.internal.status;

import static io.gregor.internal.status.Condition.Level.CRITICAL;
import static io.gregor.internal.status.Condition.Level.NOTICE;
import static io.gregor.internal.status.Condition.Level.WARNING;

import io.gregor.internal.dispatch.FilterRow;
import io.gregor.internal.dispatch.TopicGuards;
import io.gregor.internal.plugin.Hang;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.status.Condition;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.shell.internal.plugin.HangText;
import io.gregor.shell.internal.shipped.ShippedPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.image.MetadataImage;

/** Judges the plugins and filters of a node. Immutable. */
final class PluginRules {
    static final String PLUGIN = "plugin";

    private static final String FILTER = "filter";

    private PluginRules() {}

    static Optional<Condition> of(Plugins.Plugin plugin) {
        return switch (plugin.state()) {
            case BROKEN -> about(plugin, WARNING, " is broken: " + plugin.reason());
            case WAITING -> about(plugin, NOTICE, " is waiting: " + plugin.reason());
            case TRIAL -> about(plugin, NOTICE, " is on trial");
            case LIVE ->
                plugin.origin() == Plugins.Origin.OTHER_RELEASE
                        ? about(plugin, WARNING, ": " + plugin.reason())
                        : Optional.empty();
            case BEHIND, LEAVING -> Optional.empty();
        };
    }

    private static Optional<Condition> about(Plugins.Plugin plugin, Condition.Level level, String rest) {
        return Optional.of(condition(level, plugin.name(), "plugin=" + plugin.name() + rest));
    }

    static List<Condition> ofHangs(List<Hang> hangs) {
        List<Condition> found = new ArrayList<>();
        hangs.stream()
                .collect(Collectors.groupingBy(Hang::plugin, TreeMap::new, Collectors.toList()))
                .forEach((plugin, own) ->
                        HangText.warnings(own).forEach(line -> found.add(condition(WARNING, plugin, line))));
        return found;
    }

    private static Condition condition(Condition.Level level, String plugin, String text) {
        return Condition.of(level, PLUGIN, plugin, text, "plugin:show " + Condition.word(plugin));
    }

    /** Describes a filter that is out. Its reason is left to {@code filter:list}, because it may quote a request. */
    static Condition disabled(FilterRow row) {
        boolean isClosed = row.fails().equals("closed");
        return Condition.of(
                isClosed ? CRITICAL : WARNING,
                FILTER,
                row.name(),
                "filter=" + row.name() + " is disabled, and its requests "
                        + (isClosed ? "are refused" : "pass unchecked") + "; filter:list says why",
                "filter:reset " + Condition.word(row.name()));
    }

    /** Finds the record filters that topics need and this broker lacks. */
    static List<Condition> missingFilters(TopicGuards guards, MetadataImage image) {
        Map<String, List<String>> topics = new TreeMap<>();
        for (String topic : new TreeSet<>(PluginTopicConfigs.byTopic(image).keySet())) {
            guards.missingFilters(image, topic)
                    .forEach(filter -> topics.computeIfAbsent(filter, first -> new ArrayList<>())
                            .add(topic));
        }
        return topics.entrySet().stream()
                .map(one -> missing(one.getKey()).withTopics(one.getValue()))
                .toList();
    }

    private static Condition missing(String filter) {
        return filter.equals(PluginTopicConfigs.CLOSING_FILTER)
                ? Condition.of(
                        WARNING,
                        FILTER,
                        filter,
                        "new topics refuse reads and writes until they have their rules; if state:apply has stopped, run it again",
                        "change:list")
                : Condition.of(
                        CRITICAL,
                        FILTER,
                        filter,
                        "filter=" + filter + " is missing, so reads and writes are refused",
                        adviceForMissing(filter, ShippedPlugin.ofThisNode()));
    }

    /** Returns the command that brings a filter back. Topics name only the filter, and its plugin is gone. */
    static String adviceForMissing(String filter, List<ShippedPlugin> shipped) {
        return shipped.stream()
                .filter(plugin -> plugin.hasFilter(filter))
                .findFirst()
                .map(plugin -> "plugin:enable " + plugin.name() + " --cluster")
                .orElse("plugin:list --available");
    }
}
