package io.gregor.compiler;

/** The source file does not make a bundle. The message says why, and where. Immutable. */
final class SourceException extends Exception {
    private static final long serialVersionUID = 1;

    private final String advice;

    SourceException(String reason, String advice) {
        super(reason);
        this.advice = advice;
    }

    /** What the author can do. */
    String advice() {
        return advice;
    }
}
