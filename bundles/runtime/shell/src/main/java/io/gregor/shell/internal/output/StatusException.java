package io.gregor.shell.internal.output;

/** Ends a command with a status on which {@code gregor shell} acts. Immutable. */
public class StatusException extends IllegalArgumentException {
    /** The command was not called as its help describes. */
    public static final int MISUSED = 2;

    /** On a terminal, the client asks, and repeats the command with {@code --yes}. */
    public static final int UNCONFIRMED = 3;

    /** The command has worked, and has found something that needs an operator. */
    public static final int NEEDS_OPERATOR = 4;

    /** The client waits for the node's next process, and sends {@code update:follow}. */
    public static final int RESTARTING = 75;

    private static final long serialVersionUID = 1L;

    private final int status;

    public StatusException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
