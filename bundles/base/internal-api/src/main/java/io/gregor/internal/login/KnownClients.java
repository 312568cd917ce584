package io.gregor.internal.login;

import java.util.List;
import java.util.Set;

/**
 * The clients that have got in at the listeners of one role during the last eight days. A service of {@code transport}, with the
 * property {@code role}. Shared: any thread but a processor's.
 */
public interface KnownClients {
    /** Judges each by the present settings of its listener. */
    List<KnownClient> all();

    /** Forgets these clients until they log in again. One that is connected stays. */
    void forget(Set<Login.Client> clients);

    /**
     * Checks new stores that no change of settings brings. May block for some seconds.
     *
     * @throws org.apache.kafka.common.config.ConfigException if they would lock a node out of this controller
     */
    void checkStores(String listener, LoginJudge stores);
}
