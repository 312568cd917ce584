package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.PeerOperation;
import java.util.Optional;

/** Finds the operations that this node offers. Shared: any thread. */
public interface Operations {
    /** An operation that stays activated until it is released. */
    record Lease(PeerOperation operation, Runnable release) {}

    /** Activates the operation with this name, if there is one. */
    Optional<Lease> find(String name);
}
