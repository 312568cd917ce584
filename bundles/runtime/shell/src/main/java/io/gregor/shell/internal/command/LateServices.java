package io.gregor.shell.internal.command;

import org.jspecify.annotations.Nullable;

/** Refuses a command whose service is away because the node starts or stops. Immutable. */
public final class LateServices {
    private LateServices() {}

    /** Returns the service, or throws an {@link IllegalArgumentException} that begins with {@code consequence}. */
    public static <T> T require(@Nullable T service, String consequence) {
        if (service == null) {
            throw new IllegalArgumentException(
                    consequence + ": the node is still starting or stops, node:show shows which");
        }
        return service;
    }
}
