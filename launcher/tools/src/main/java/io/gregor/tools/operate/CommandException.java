package io.gregor.tools.operate;

/** A command cannot go on. The message is one line for its user. */
final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CommandException(String message) {
        super(message);
    }
}
