package io.gregor.balance;

import io.gregor.api.cluster.ClusterTask;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.errors.ApiException;

/**
 * Keeps new partitions off leaving brokers. The state has the value of {@code cordoned.log.dirs} that each had before, and
 * gets back when it is restored. Only a running broker takes a change of it. Immutable.
 */
record Cordons(Cluster cluster, AdminCalls calls, ClusterTask.Lease lease) {
    static final String KEY = "cordoned.log.dirs";

    private static final String ALL = "*";

    /** Whether a restored broker still has the plugin's cordon. */
    static boolean isEnding(Cluster cluster, int id) {
        return cluster.isCordoned(id)
                && !cluster.settings().leaving().contains(id)
                && cluster.storedIfLoaded().containsKey(stateKey(id));
    }

    private static String stateKey(int id) {
        return "cordon-" + id;
    }

    /** Gives a running broker the cordon that it should have. */
    void align(int id) {
        String earlier = cluster.stored().get(stateKey(id));
        if (cluster.settings().leaving().contains(id)) {
            if (earlier == null) {
                Cluster.store(lease, stateKey(id), value(id));
            }
            if (!value(id).equals(ALL)) {
                set(id, ALL);
            }
        } else if (earlier != null) {
            giveBack(id, earlier);
            Cluster.store(lease, stateKey(id), null);
        }
    }

    /** A broker with new disks refuses the paths of its old ones. */
    private void giveBack(int id, String earlier) {
        try {
            set(id, value(id).equals(ALL) ? earlier : value(id));
        } catch (ApiException error) {
            if (AdminCalls.isTransient(error)) {
                throw error;
            }
            if (value(id).equals(ALL)) {
                set(id, "");
            }
        }
    }

    /** Lifts the plugin's cordons of these brokers for an action. If that fails, the next {@link #align} puts them back. */
    void without(Set<Integer> brokers, Runnable action) {
        List<Integer> lifted =
                cluster.running().stream().filter(brokers::contains).toList();
        lifted.forEach(id -> set(id, cluster.stored().getOrDefault(stateKey(id), value(id))));
        action.run();
        lifted.forEach(this::align);
    }

    /** Adds one disk to the cordoned ones, if its broker answers. It stays so, or it would get new partitions again. */
    void cordonDisk(int id, String path, Survey survey) {
        Map<String, LogDirDescription> disks = survey.directories(List.of(id)).of(id);
        Set<String> paths = new TreeSet<>(List.of(value(id).split("\\s*+,\\s*+", -1)));
        disks.forEach((name, disk) -> paths.add(disk.isCordoned() ? name : ""));
        paths.remove("");
        if (disks.containsKey(path) && !paths.contains(ALL) && paths.add(path)) {
            calls.setBroker(Integer.toString(id), Map.of(KEY, String.join(",", paths)));
        }
    }

    private String value(int id) {
        return cluster.metadata
                .brokerSettings(Integer.toString(id), Set.of(KEY))
                .getOrDefault(KEY, "");
    }

    /** The controller learns of it from the broker's next heartbeat. */
    private void set(int id, String value) {
        calls.setBroker(Integer.toString(id), Collections.singletonMap(KEY, value.isEmpty() ? null : value));
        cluster.catchUp(() -> cluster.isCordoned(id) == value.equals(ALL));
    }
}
