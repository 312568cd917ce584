package io.gregor.shell.internal.change;

/** Another change has come first, and nothing is stored. The edit is planned again. Immutable. */
public final class OvertakenException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    public OvertakenException(String message) {
        super(message);
    }
}
