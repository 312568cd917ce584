package io.gregor.tools.options;

/** A command was called wrongly. The message is one line for its user. */
public final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
