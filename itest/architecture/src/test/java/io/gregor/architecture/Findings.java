package io.gregor.architecture;

import java.util.ArrayList;
import java.util.List;

/** Collects what a rule finds, so that one failure lists all of it, one a line. Owned by the test's thread. */
final class Findings {
    private final List<String> lines = new ArrayList<>();

    void add(String finding) {
        lines.add(finding);
    }

    void add(String file, int line, String finding) {
        add(file + ":" + line + ": " + finding);
    }

    /** @param remedy what the author of the change should do */
    void assertNone(String remedy) {
        if (!lines.isEmpty()) {
            throw new AssertionError(remedy + "\n  " + String.join("\n  ", lines) + "\n");
        }
    }
}
