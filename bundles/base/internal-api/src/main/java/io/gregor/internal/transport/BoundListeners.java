package io.gregor.internal.transport;

import java.util.List;
import org.apache.kafka.common.Endpoint;

/**
 * The bound listeners of one role, with their real ports. A service with the property {@code role}, registered once
 * every port is bound and before the listeners take requests. Shared: any thread. It stays registered through a change,
 * which calls the {@code updated} methods of its users.
 */
public interface BoundListeners {
    /** Name, protocol, host as configured and real port of each. */
    List<Endpoint> bound();

    /** The advertised endpoints, with the bound port where 0 was configured. */
    List<Endpoint> advertised();
}
