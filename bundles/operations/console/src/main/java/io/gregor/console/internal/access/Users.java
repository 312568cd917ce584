package io.gregor.console.internal.access;

import io.gregor.internal.change.LiveConfig.Proposal;
import java.net.InetAddress;
import java.util.Optional;

/** What the routes need to know about users. Shared: any thread. */
public interface Users {
    /** The tokens and sessions. */
    Sessions sessions();

    /** Whether passwords of the cluster's users can be checked. */
    boolean takesPasswords();

    /** Returns the user of the cluster who has this name and password. Takes milliseconds of CPU. */
    Optional<User> check(String name, String password);

    /** The first key of a change that needs ALTER on the cluster besides ALTER_CONFIGS. */
    Optional<String> needingAlter(Proposal change);

    /** The rights of a user at an address. */
    Rights rights(User user, InetAddress address);
}
