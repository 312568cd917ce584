package io.gregor.api.shell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A plugin's part of the file that {@code state:export} writes and {@code state:apply} reads. It changes nothing itself: it
 * names the commands that a person would run. A {@link CommandProvider} offers it. Several threads of the shell and of HTTP
 * may call it at once. It is called for each topic, so it should read what the node has in memory.
 *
 * <p>Whoever has DESCRIBE_CONFIGS on the topic, or on the cluster, sees the section. So it must hold no secret.
 */
@ConsumerType
public interface StateSection {
    /**
     * The section's key in the file. Use the last part of the plugin's name, with or without its final {@code s}. Only then
     * can one file bring both the plugin and its section to a cluster.
     *
     * @return lower-case letters, digits and dashes
     */
    String name();

    /**
     * Where the section stands.
     *
     * @return true for below each topic, false for the top of the file
     */
    boolean isOfTopics();

    /**
     * Describes what is set now, in the words of the commands' options.
     *
     * @param topic a topic that exists; empty for a section of the cluster
     * @return texts, booleans, and lists and maps of these, in an order that does not change between calls; empty if nothing
     *     is set
     */
    Map<String, Object> export(String topic);

    /**
     * Names the commands that lead from what is set now to what the file says. Once they have run, it must name none.
     *
     * @param topic a topic that may not exist yet; empty for a section of the cluster
     * @param wanted the section in the file; empty if the file lacks it and {@code prunes} is true
     * @param prunes whether to remove what the file does not name
     * @return the commands in their order. Each must take {@code --dry-run}. Clients meet the state after each of them, so
     *     name one command for changes that are safe only together
     * @throws IllegalArgumentException from {@link StateValue#wrong}, for a mistake in the file
     */
    List<StateStep> compare(String topic, Optional<StateValue> wanted, boolean prunes);
}
