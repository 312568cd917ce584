package io.gregor.balance;

import io.gregor.api.cluster.ClusterTask;

/** The progress of the running order, which changes only once it is stored. Owned by the task's thread. */
final class StoredProgress {
    private final ClusterTask.Lease lease;
    private Progress current = Progress.NONE;

    StoredProgress(ClusterTask.Lease lease, Progress first) {
        this.lease = lease;
        set(first);
    }

    Progress get() {
        return current;
    }

    /** It fails once another broker has the task. */
    void set(Progress next) {
        if (!next.equals(current)) {
            Cluster.store(lease, Progress.KEY, next.json());
            current = next;
        }
    }
}
