package io.gregor.tools.demo;

/** Ends the demo. The message is one line for the user. Immutable. */
public final class DemoException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DemoException(String message) {
        super(message.replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " "));
    }
}
