package io.gregor.node.internal.directory;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.secrets.SecretKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the {@code gregor format} command for this node, so that it can be pasted into a shell. Immutable. */
public record FormatAdvice(NodeConfig config, Settings settings) {
    public static final String LOSS_OF_METADATA =
            "as the only voter, this node then starts without the cluster's topics, users"
                    + " and ACLs, and nodes that have them refuse it;"
                    + " docs/operate/controllers.md says how to keep them";

    public static final String OBSERVER =
            "an observer that does not vote, until remove-controller has removed its previous"
                    + " directory id and add-controller has added the new one; its start prints both commands";

    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]+");

    /**
     * Returns the end of a message: what it costs, and {@code with: COMMAND}. The command leaves formatted directories alone.
     *
     * @param isForMetadata whether the metadata directory is among those to format
     */
    String with(String clusterId, boolean isForMetadata) {
        return with(clusterId, isForMetadata, isForMetadata && new AutoFormat(config).isAlone());
    }

    /** The same for a controller that other nodes call. In a dynamic quorum those may be voters, so it joins them. */
    String forCalledController(String clusterId) {
        return with(clusterId, true, !new AutoFormat(config).isDynamic());
    }

    private String with(String clusterId, boolean isForMetadata, boolean isAlone) {
        List<String> words = new ArrayList<>();
        // The copy that an update leaves in the home has no tools.
        String installed = System.getProperty("gregor.installed", System.getProperty("gregor.dist", ""));
        // Run by root, the package's command formats as the service's user.
        boolean isPackaged = installed.startsWith("/usr/lib/gregor/");
        words.add(
                isPackaged
                        ? "/usr/bin/gregor"
                        : Path.of(installed, "bin", "gregor").toString());
        words.addAll(List.of("format", "-t", clusterId));
        words.addAll(List.of("-c", settings.file().toAbsolutePath().toString()));
        words.addAll(List.of("--home", config.home().toString()));
        for (String override : settings.overrides()) {
            if (!override.endsWith(SecretKeys.HIDDEN)) {
                words.addAll(List.of("--override", override));
            }
        }
        words.add("--ignore-formatted");
        AutoFormat format = new AutoFormat(config);
        boolean isController = config.roles().contains(Role.CONTROLLER);
        if (format.isDynamic() && isController) {
            words.add(isAlone ? "--standalone" : "--no-initial-controllers");
        }
        return (isForMetadata && isController ? "(" + caveat(format, isAlone) + ") " : "") + "with: "
                + words.stream().map(FormatAdvice::quoted).collect(Collectors.joining(" "));
    }

    private static String caveat(AutoFormat format, boolean isAlone) {
        if (isAlone) {
            return format.isDynamic()
                    ? "if other controllers have joined, replace the last option by --no-initial-controllers; "
                            + LOSS_OF_METADATA
                    : LOSS_OF_METADATA;
        }
        return format.isDynamic()
                ? "it is then " + OBSERVER + "; for a new quorum without the topics"
                        + " of an earlier one, replace the last option by --initial-controllers"
                : "in a cluster that has run, only while the other controllers have their data and a leader: a"
                        + " majority of empty controllers starts without the topics, users and ACLs";
    }

    private static String quoted(String word) {
        return NEEDS_NO_QUOTES.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
