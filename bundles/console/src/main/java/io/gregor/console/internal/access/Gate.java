package io.gregor.console.internal.access;

import java.net.InetAddress;
import java.util.Optional;

/** What the routes need to know about users. Shared: any thread. */
public interface Gate {
    /** The tokens and sessions. */
    Sessions sessions();

    /** Whether passwords of the cluster's users can be checked. */
    boolean takesPasswords();

    /** Returns the user of the cluster who has this name and password. Takes milliseconds of CPU. */
    Optional<User> check(String name, String password);

    /** The rights of a user at an address. */
    Rights rights(User user, InetAddress address);
}
