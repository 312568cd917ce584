package io.gregor.node.internal.config;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Settings or log directories are unusable, so the node refuses the start or the change. The message is for the
 * operator: it names the problem, the value and the fix. Immutable.
 */
public final class InvalidSettingsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable String key;
    private final @Nullable String suggestion;
    private final boolean mayPass;

    public InvalidSettingsException(String message) {
        this(message, null, null);
    }

    InvalidSettingsException(String message, @Nullable String key, @Nullable String suggestion) {
        this(message, key, suggestion, false);
    }

    private InvalidSettingsException(
            String message, @Nullable String key, @Nullable String suggestion, boolean mayPass) {
        super(message);
        this.mayPass = mayPass;
        this.key = key;
        this.suggestion = suggestion;
    }

    /** For an obstacle that may pass by itself, such as a disk that is not mounted yet. */
    public static InvalidSettingsException forNow(String message) {
        return new InvalidSettingsException(message, null, null, true);
    }

    /** Whether a later start may succeed without an operator. */
    public boolean mayPass() {
        return mayPass;
    }

    /** The refused key, as typed. It is not set if its default is refused. Empty if no setting is to blame. */
    public Optional<String> key() {
        return Optional.ofNullable(key);
    }

    /** The known key that a mistyped one was probably meant to be. */
    public Optional<String> suggestion() {
        return Optional.ofNullable(suggestion);
    }
}
