package io.gregor.shell.internal.provided;

import io.gregor.shell.internal.command.Caller;
import java.util.Optional;

/** Tells a plugin's command that a principal may be misspelled. Shared: any thread. */
public interface KnownPrincipals {
    /** See {@code CommandCall.doubtAbout}. */
    Optional<String> doubtAbout(Caller caller, String principal, String topic);
}
