package io.gregor.console.internal.access;

import java.util.function.BooleanSupplier;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * Somebody who has proved who they are. Immutable.
 *
 * @param isOwner whether this is the node's own user, who could also use the shell; else a user of the cluster
 * @param isCurrent whether the credential that they gave is still in force
 */
public record User(String name, boolean isOwner, BooleanSupplier isCurrent) {
    /** The node's own user. */
    public static User owner() {
        return new User(System.getProperty("user.name", "unknown"), true, () -> true);
    }

    KafkaPrincipal principal() {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    /** The name for the journal and the audit log, as the shell and the Admin API would give it. */
    public String who() {
        return isOwner ? name : principal().toString();
    }
}
