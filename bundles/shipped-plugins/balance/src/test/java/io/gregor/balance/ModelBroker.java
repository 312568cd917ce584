package io.gregor.balance;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** A broker of the simulation. Owned by the test's thread. */
final class ModelBroker {
    enum Life {
        /** It is registered and fenced, and has not opened its ports. */
        STARTING,
        RUNNING,
        /** It sends heartbeats, and answers nothing else. */
        HANGING,
        /** It is fenced, and its ports still accept connections. */
        FROZEN,
        STOPPED
    }

    final int id;
    final String rack;

    /** The id of each disk, by its path. */
    final Map<String, Uuid> disks = new TreeMap<>();

    final Set<String> failedDisks = new TreeSet<>();
    final Map<String, String> settings = new HashMap<>();
    Life life = Life.RUNNING;
    boolean isRegistered = true;
    long freeBytes = 1L << 40;

    ModelBroker(int id, String rack, int diskCount) {
        this.id = id;
        this.rack = rack;
        IntStream.range(0, diskCount).forEach(disk -> disks.put("/data/" + disk, new Uuid(id, disk)));
    }

    void start() {
        life = Life.RUNNING;
        isRegistered = true;
    }

    boolean isFenced() {
        return life != Life.RUNNING && life != Life.HANGING;
    }

    boolean runs() {
        return life == Life.RUNNING;
    }

    boolean isCordoned(String disk) {
        String cordon = settings.getOrDefault(Cordons.KEY, "");
        return cordon.equals("*") || cordon.contains(disk);
    }

    boolean isCordoned() {
        return onlineDisks().allMatch(this::isCordoned);
    }

    Stream<String> onlineDisks() {
        return disks.keySet().stream().filter(disk -> !failedDisks.contains(disk));
    }

    String diskForNewLog() {
        return onlineDisks().min(Comparator.comparing(this::isCordoned)).orElseThrow();
    }
}
