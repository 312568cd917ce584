package io.gregor.handlers.admin.internal;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.requests.ApiError;

/** Converts the exception of a failed check into the error for the client. Immutable. */
public final class Refusal {
    private Refusal() {}

    /** Runs a check. Returns the error of the {@link ApiException} that it throws, or {@code NONE}. */
    public static ApiError of(Runnable check) {
        try {
            check.run();
            return ApiError.NONE;
        } catch (ApiException refused) {
            return ApiError.fromThrowable(refused);
        }
    }
}
