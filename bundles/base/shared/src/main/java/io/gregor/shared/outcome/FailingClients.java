package io.gregor.shared.outcome;

import io.gregor.internal.status.Condition;
import io.gregor.shared.text.Printable;
import java.util.regex.Pattern;

/** The parts that the status's lines about failing clients have in common. Immutable. */
public final class FailingClients {
    /** An operator may have shut a client out on purpose, and may be unable to stop it. */
    public static final long URGENT_MS = 3_600_000;

    /** The most lines that one check adds on a node. */
    public static final int MOST_LINES = 100;

    private static final int MOST_LETTERS = 100;

    private FailingClients() {}

    /** Returns the level for clients that have failed for this long. */
    public static Condition.Level level(long failingMs) {
        return failingMs < URGENT_MS ? Condition.Level.CRITICAL : Condition.Level.NOTICE;
    }

    /** Makes a name that a client has chosen printable and short. */
    public static String shown(String name) {
        return Printable.of(name.length() <= MOST_LETTERS ? name : name.substring(0, MOST_LETTERS) + "…");
    }

    /** Returns a regular expression for a name as one part of a subject in the journal. */
    public static String subjectPart(String name) {
        return Pattern.quote(name.replace("%", "%25").replace("/", "%2F"));
    }
}
