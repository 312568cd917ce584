package io.gregor.itest;

import org.junit.jupiter.api.AfterAll;

/** Runs all tests of the {@link SharedCluster} as one class, so that only one of the test JVMs starts a cluster. */
class ClusterIT {
    @AfterAll
    static void stop() {
        SharedCluster.discard();
    }
}
