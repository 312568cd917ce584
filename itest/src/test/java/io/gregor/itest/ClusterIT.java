package io.gregor.itest;

import io.gregor.itest.groups.GroupFailoverCases;
import io.gregor.itest.replication.ReplicaBeanCases;
import io.gregor.itest.replication.ReplicaShellCases;
import io.gregor.itest.transactions.TransactionFailoverCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;

/** Runs all tests of the {@link SharedCluster} as one class, so that only one of the test JVMs starts a cluster. */
class ClusterIT {
    @Nested
    class ReplicaBean extends ReplicaBeanCases {}

    @Nested
    class ReplicaShell extends ReplicaShellCases {}

    @Nested
    class GroupFailover extends GroupFailoverCases {}

    @Nested
    class TransactionFailover extends TransactionFailoverCases {}

    @AfterAll
    static void stop() {
        SharedCluster.discard();
    }
}
