package io.gregor.internal.plugin;

/**
 * Who has asked for a change of a plugin, as the journal names that person. Immutable.
 *
 * @param source where the person has asked, such as {@code shell} or {@code console}
 */
public record Requester(String who, String source) {
    /** A file in {@code deploy/} has changed. */
    public static final Requester DEPLOY = new Requester("", "deploy");

    /** The node has decided by itself. */
    public static final Requester NODE = new Requester("", "node");

    public static Requester inShell(String who) {
        return new Requester(who, "shell");
    }
}
