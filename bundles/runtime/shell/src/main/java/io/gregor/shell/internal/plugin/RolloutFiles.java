package io.gregor.shell.internal.plugin;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.shell.internal.command.Invocation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Tells the paths among the words of {@code plugin:rollout} from the names of what is deployed. Immutable. */
final class RolloutFiles {
    private RolloutFiles() {}

    /**
     * Returns the argument of {@link RolloutKind#PLUGIN}. A word with a slash is a path. One without is a file in the caller's
     * directory if there is one, unless it is a live plugin's name, or stands alone and is the name of a live plugin's file.
     */
    static String of(Invocation call, List<Plugins.Plugin> deployed) {
        List<String> words = call.from(0);
        List<Plugins.Plugin> live = deployed.stream()
                .filter(one -> one.state() == Plugins.State.LIVE)
                .toList();
        return words.stream()
                .map(word -> {
                    String path = call.caller().resolve(word);
                    boolean isDeployed = live.stream()
                            .anyMatch(one -> one.name().equals(word)
                                    || (words.size() == 1 && one.file().endsWith(word)));
                    return word.contains("/") || (!isDeployed && path.startsWith("/") && Files.exists(Path.of(path)))
                            ? path
                            : word;
                })
                .collect(Collectors.joining(RolloutKind.SEPARATOR));
    }
}
