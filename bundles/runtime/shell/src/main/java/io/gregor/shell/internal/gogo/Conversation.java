package io.gregor.shell.internal.gogo;

import java.util.Locale;

/**
 * What a prompt or a script sends with a line, and gets back after it. The client keeps it, so the node holds nothing
 * between two lines, and a script outlives a restart. Owned by the thread that runs the line.
 */
public final class Conversation {
    /** The most characters that the encoded variables may have. */
    public static final int VARIABLES_LIMIT_BYTES = 256 * 1024;

    /** What the parser has made of the line. Only a complete one is run. */
    enum Syntax {
        COMPLETE,
        /** A quote, a bracket or a pipe is open. */
        OPEN,
        /** It ends with a backslash that joins the next line to it. */
        ESCAPED,
        INVALID
    }

    Syntax syntax = Syntax.COMPLETE;
    String variables;

    /** Takes the variables of the previous reply; they are empty for the first line. */
    public Conversation(String variables) {
        this.variables = variables;
    }

    /** Whether the line could be read to its end. */
    public boolean isComplete() {
        return syntax == Syntax.COMPLETE;
    }

    /** Returns what follows the status on its line. */
    public String reply() {
        return " " + syntax.name().toLowerCase(Locale.ROOT) + " " + variables;
    }
}
