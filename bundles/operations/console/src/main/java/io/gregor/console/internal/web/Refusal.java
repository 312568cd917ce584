package io.gregor.console.internal.web;

import java.util.Map;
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
    private final int exitStatus;

    Refusal(int status, String message) {
        this(status, message, 0);
    }

    /** @param exitStatus that of a command in the shell, where the HTTP status does not tell it; else 0 */
    Refusal(int status, String message, int exitStatus) {
        super(message, null, false, false);
        this.status = status;
        this.exitStatus = exitStatus;
    }

    Map<String, Object> body() {
        String error = String.valueOf(getMessage());
        return exitStatus == 0 ? Map.of("error", error) : Map.of("error", error, "status", exitStatus);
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
