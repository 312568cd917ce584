package io.gregor.shell.internal.command;

import io.gregor.shell.internal.output.StatusException;

/** Reports that a command did not run because it was not called as its help describes. Immutable. */
public final class UsageException extends StatusException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(MISUSED, message);
    }
}
