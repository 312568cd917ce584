package io.gregor.tools.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.PrintStream;

/**
 * The demo's output: lines that stay, and below them a preview that the next output replaces. Shared: the main thread, and the
 * shutdown hook; see {@link #printLast}.
 */
final class Screen {
    private static final String CSI = "\033[";
    private static final String UNICODE = "╭╮╰╯─│✓";
    private static final String ASCII = "++++-|*";

    enum Color {
        BOLD("1"),
        DIM("2"),
        RED("1;31"),
        GREEN("1;32"),
        YELLOW("33"),
        CYAN("36");

        private final String code;

        Color(String code) {
            this.code = code;
        }
    }

    private final PrintStream out;
    private final boolean canRedraw;
    private final boolean hasColor;
    private final boolean hasUnicode;

    @GuardedBy("this")
    private int previewLines;

    @GuardedBy("this")
    private boolean isClosed;

    Screen(PrintStream out, boolean canRedraw, boolean hasColor, boolean hasUnicode) {
        this.out = out;
        this.canRedraw = canRedraw;
        this.hasColor = hasColor;
        this.hasUnicode = hasUnicode;
    }

    String paint(Color color, String text) {
        return hasColor ? CSI + color.code + "m" + text + CSI + "0m" : text;
    }

    synchronized void print(String text) {
        replacePreview(text + "\n");
    }

    /** Does nothing without a terminal. Long lines are cut off, since wrapped ones could not be counted. */
    synchronized void preview(String text) {
        if (canRedraw) {
            replacePreview(CSI + "?7l" + text + CSI + "?7h\n");
            previewLines = (int) text.lines().count();
        }
    }

    /** Overwrites the echo of Ctrl-C, and drops all later output. */
    synchronized void printLast(String text) {
        print((canRedraw ? "\r" : "") + text);
        isClosed = true;
    }

    @GuardedBy("this")
    private void replacePreview(String text) {
        if (!isClosed) {
            String erase = previewLines == 0 ? "" : "\r" + CSI + previewLines + "A" + CSI + "J";
            out.print(erase + (hasUnicode ? text : ascii(text)));
            out.flush();
            previewLines = 0;
        }
    }

    private static String ascii(String text) {
        String plain = text;
        for (int i = 0; i < UNICODE.length(); i++) {
            plain = plain.replace(UNICODE.charAt(i), ASCII.charAt(i));
        }
        return plain;
    }
}
