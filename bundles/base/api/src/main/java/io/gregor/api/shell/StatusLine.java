package io.gregor.api.shell;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A line of {@code cluster:status}. Begin with {@link #of}. Lines with the same level, text, command and topics are shown
 * once for all nodes, so leave counts out of the text. The node escapes control characters, and cuts each text after
 * {@value #MAX_CHARS} characters. Immutable.
 *
 * @param level how urgent it is
 * @param check the kind of condition, by which scripts and alerts go: up to 40 lower-case letters, digits and dashes, and
 *     neither {@code restart} nor {@code rollout}
 * @param subject the name of the rule or the like; may be empty
 * @param text what is wrong. It must name no topic, because the reader may lack the right to see it
 * @param command the command of the shell that helps
 * @param topics the topics that it is about. A reader sees those that he may describe, and not the line if that is none
 * @param nodes the nodes that it is about; absent for the node that reports it, and an empty list for the whole cluster
 * @param onset when clients began to fail, if a change of settings can be the cause
 */
public record StatusLine(
        Level level,
        String check,
        String subject,
        String text,
        String command,
        List<String> topics,
        Optional<List<Integer>> nodes,
        Optional<Onset> onset) {
    /** The characters of a subject, a text or a command that are kept. */
    public static final int MAX_CHARS = 500;

    /** How urgent a line is, worst first. */
    public enum Level {
        /** Many clients get errors, or data is at risk. */
        CRITICAL,
        /** An operator should act. */
        WARNING,
        /** Somebody has ordered it, and nobody needs to act. The status stays healthy. */
        NOTICE
    }

    /**
     * When clients began to fail. If the journal has a change of one of the keys between the two times, the status names
     * that change, and shows its undo instead of the line's command.
     *
     * @param workedMs when the clients last had success, in milliseconds since the epoch
     * @param failedMs when they first failed after that
     * @param keys settings of the cluster, a node or the line's topics; each may end in {@code *}
     */
    public record Onset(long workedMs, long failedMs, List<String> keys) {
        /** Copies the keys. */
        public Onset {
            keys = List.copyOf(keys);
        }
    }

    /** Copies the lists, and throws an IllegalArgumentException for a check that is not allowed. */
    public StatusLine {
        // With these two checks, the node excuses other nodes for being absent or different.
        if (!check.matches("(?!restart$|rollout$)[a-z0-9-]{1,40}")) {
            throw new IllegalArgumentException("check=" + check
                    + " must be up to 40 lower-case letters, digits and dashes, other than restart and rollout");
        }
        Stream.of(level, subject, text, command, onset).forEach(Objects::requireNonNull);
        topics = List.copyOf(topics);
        nodes = nodes.map(List::copyOf);
    }

    /** Creates a line about this node. The parameters are the components of the same names. */
    public static StatusLine of(Level level, String check, String subject, String text, String command) {
        return new StatusLine(level, check, subject, text, command, List.of(), Optional.empty(), Optional.empty());
    }

    /** Returns it as a line about these topics. */
    public StatusLine withTopics(List<String> names) {
        return new StatusLine(level, check, subject, text, command, names, nodes, onset);
    }

    /** Returns it as a line about these nodes, or with none about the whole cluster. Its command then runs on any broker. */
    public StatusLine withNodes(List<Integer> ids) {
        return new StatusLine(level, check, subject, text, command, topics, Optional.of(ids), onset);
    }

    /** Returns it with an {@link Onset} of these components. */
    public StatusLine withOnset(long workedMs, long failedMs, String... keys) {
        Onset began = new Onset(workedMs, failedMs, List.of(keys));
        return new StatusLine(level, check, subject, text, command, topics, nodes, Optional.of(began));
    }
}
