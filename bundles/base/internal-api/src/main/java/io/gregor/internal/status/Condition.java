package io.gregor.internal.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong or under way. Nodes send it to each other, so the names of its components stay. Immutable.
 *
 * @param check the kind of condition, such as {@code disk}; scripts go by it
 * @param subject the name of the listener, plugin, directory or group; empty if there is none
 * @param text one line. It names no topic, and no group but the subject, because the reader may not see them
 * @param nodes the nodes that it is about
 * @param topics the topics that it is about
 * @param command the command line that helps: one of the shell, or one that begins with {@code gregor}
 * @param runOn the node on which to run that; null if any broker will do
 * @param onset when clients that used to work began to fail; null if the condition is of another kind
 */
public record Condition(
        Level level,
        String check,
        String subject,
        String text,
        List<Integer> nodes,
        List<String> topics,
        String command,
        @Nullable Integer runOn,
        @Nullable Onset onset) {
    /** The check whose subject is a consumer group. */
    public static final String GROUP = "group";

    /** The check for a rolling restart or an update. Its nodes are away on purpose. */
    public static final String RESTART = "restart";

    /** The check for a running rollout, during which the nodes differ on purpose. */
    public static final String ROLLOUT = "rollout";

    /** How urgent a condition is, worst first. */
    public enum Level {
        /** Clients get errors, or a node or a disk is lost. */
        CRITICAL,
        /** An operator should act before it gets worse. */
        WARNING,
        /** Somebody has ordered it, and nobody needs to act. */
        NOTICE
    }

    /** Creates a condition of the cluster as a whole. */
    public static Condition of(Level level, String check, String subject, String text, String command) {
        return new Condition(level, check, subject, text, List.of(), List.of(), command, null, null);
    }

    /** Returns it as a condition of one node, where its command runs too. */
    public Condition at(int node) {
        return withNodes(List.of(node)).runningOn(node);
    }

    public Condition withNodes(List<Integer> ids) {
        return new Condition(level, check, subject, text, ids, topics, command, runOn, onset);
    }

    public Condition withTopics(List<String> names) {
        return new Condition(level, check, subject, text, nodes, names, command, runOn, onset);
    }

    public Condition withText(String line) {
        return new Condition(level, check, subject, line, nodes, topics, command, runOn, onset);
    }

    public Condition runningOn(int node) {
        return new Condition(level, check, subject, text, nodes, topics, command, node, onset);
    }

    public Condition withOnset(Onset began) {
        return new Condition(level, check, subject, text, nodes, topics, command, runOn, began);
    }

    /** Returns it with another command that helps, which runs on any broker. */
    public Condition withCommand(String line) {
        return new Condition(level, check, subject, text, nodes, topics, line, null, onset);
    }

    public boolean needsOperator() {
        return level != Level.NOTICE;
    }

    /** Writes a name as one word of a command. Clients choose some names, and an operator pastes the command. */
    public static String word(String name) {
        return name.matches("[\\w./:@+-]++") ? name : "'" + name.replace("'", "'\\''") + "'";
    }
}
