package io.gregor.console.internal.web;

import io.gregor.api.shell.ShellCommand;
import io.gregor.console.internal.access.AllowedCommand;
import io.gregor.internal.events.NodeEvents;
import io.gregor.shared.secrets.SecretKeys;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says which arguments of a command an audit may show. Any other may be a secret. Immutable.
 *
 * @param leading how many of the first words are names, such as that of a topic or a connection
 * @param options the names of the command's options
 */
record PublicWords(int leading, List<String> options) {
    private static final int MOST = 16;

    /** These commands take no settings that could be secret. */
    private static final Set<String> WITHOUT_VALUES = Set.of(
            "listener:remove",
            "processors:set",
            "handlers:threads",
            "change:undo",
            "group:reset",
            "acl:add",
            "acl:remove",
            "quota:set",
            "quota:unset",
            "certificate:reload",
            "connection:kill",
            "filter:reset",
            "plugin:enable",
            "plugin:disable",
            "plugin:keep",
            "plugin:remove");

    static PublicWords of(AllowedCommand command) {
        boolean beginsWithName = Stream.of("listener:", "topic:").anyMatch(command.name()::startsWith);
        return new PublicWords(
                WITHOUT_VALUES.contains(command.name()) ? MOST : beginsWithName ? 1 : 0, command.options());
    }

    /** A plugin's command shows its first word if it declares that as a topic or a group. */
    static PublicWords of(ShellCommand command) {
        boolean beginsWithName = Stream.of(command.arguments())
                .limit(1)
                .anyMatch(first -> first.startsWith("TOPIC:") || first.startsWith("GROUP:"));
        return new PublicWords(beginsWithName ? 1 : 0, PluginCalls.options(command));
    }

    List<String> shown(List<String> words) {
        return IntStream.range(0, Math.min(MOST, words.size()))
                .mapToObj(at -> isPublic(at, words.get(at)) ? NodeEvents.bounded(words.get(at)) : SecretKeys.HIDDEN)
                .toList();
    }

    /** A first word with an equals sign is a setting or an option in the place of the name. */
    private boolean isPublic(int at, String word) {
        return options.contains(word) || leading == MOST || (at < leading && !word.contains("="));
    }
}
