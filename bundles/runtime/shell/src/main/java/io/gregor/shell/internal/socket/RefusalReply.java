package io.gregor.shell.internal.socket;

import java.nio.charset.StandardCharsets;

/**
 * The reply to a command that was not run. Immutable.
 *
 * @param reason why it was not run
 */
record RefusalReply(String reason) {
    private static final int FAILED = 1;

    /** The bytes for the client: the reason as its output, a NUL, the status in decimal digits. */
    byte[] bytes() {
        return (reason + "\n\0" + FAILED).getBytes(StandardCharsets.UTF_8);
    }
}
