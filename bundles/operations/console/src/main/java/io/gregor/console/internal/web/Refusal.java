package io.gregor.console.internal.web;

import org.apache.kafka.common.errors.AuthorizationException;

/** Ends a request with an HTTP status and one line for the user. */
final class Refusal extends RuntimeException {
    static final int MALFORMED = 400;
    static final int NOT_LOGGED_IN = 401;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int WRONG_METHOD = 405;
    static final int NOT_JSON = 415;
    static final int WRONG_HOST = 421;
    static final int FAILED = 422;
    static final int TOO_MANY = 429;
    static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1;

    private final int status;

    Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** The same for a running command, which tells a missing right by the cause. */
    IllegalArgumentException inCommand() {
        return new IllegalArgumentException(
                getMessage(), status == FORBIDDEN ? new AuthorizationException(getMessage(), this) : this);
    }

    int status() {
        return status;
    }
}
