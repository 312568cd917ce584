package io.gregor.shell.internal.change;

import io.gregor.shell.internal.output.Table;

/**
 * What a change of settings does. Immutable.
 *
 * @param text for people; empty if nothing is known
 * @param changes a row for each key, with {@code key}, {@code before} and {@code after}
 */
public record Preview(String text, Table changes) {
    /** No key changes. */
    public static Preview none() {
        return new Preview("", new Table());
    }

    /** The table below a heading, which is empty or ends with a line break. */
    public static Preview of(String heading, Table changes) {
        return new Preview(heading + changes.text(), changes);
    }
}
