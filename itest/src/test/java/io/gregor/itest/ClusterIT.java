package io.gregor.itest;

import io.gregor.itest.replication.ReplicaBeanCases;
import io.gregor.itest.replication.ReplicaShellCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;

/** Runs all tests of the {@link SharedCluster} as one class, so that only one of the test JVMs starts a cluster. */
class ClusterIT {
    @Nested
    class ReplicaBean extends ReplicaBeanCases {}

    @Nested
    class ReplicaShell extends ReplicaShellCases {}

    @AfterAll
    static void stop() {
        SharedCluster.discard();
    }
}
