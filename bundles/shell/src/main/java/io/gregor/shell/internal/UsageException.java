package io.gregor.shell.internal;

/** Reports that a command did not run because it was not called as its help describes. Immutable. */
public final class UsageException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }
}
