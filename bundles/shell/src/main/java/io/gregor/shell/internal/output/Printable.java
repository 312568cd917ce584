package io.gregor.shell.internal.output;

/** The escapes of {@link io.gregor.shared.text.Printable}, for a command that composes lines itself. Immutable. */
public final class Printable {
    private Printable() {}

    /** The text as one line that cannot steer the terminal. */
    public static String of(String text) {
        return io.gregor.shared.text.Printable.of(text);
    }

    /** As {@link #of}, but keeps line feeds and tabs. */
    static String lines(String text) {
        return io.gregor.shared.text.Printable.lines(text);
    }
}
