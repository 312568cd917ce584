package io.gregor.junit.client;

/** A later attempt may succeed. The message says what was seen. Immutable. */
public final class NotYetException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NotYetException(String seen) {
        super(seen);
    }

    public static void unless(boolean holds, String seen) {
        if (!holds) {
            throw new NotYetException(seen);
        }
    }
}
