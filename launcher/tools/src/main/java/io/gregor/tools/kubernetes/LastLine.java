package io.gregor.tools.kubernetes;

/** Finds the line in which a program says why it has failed. Immutable. */
final class LastLine {
    private LastLine() {}

    static String of(String output, String ifBlank) {
        return output.strip().lines().reduce(ifBlank, (earlier, later) -> later);
    }
}
