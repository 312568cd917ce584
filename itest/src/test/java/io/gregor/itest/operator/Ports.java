package io.gregor.itest.operator;

import io.gregor.itest.GregorProcess;
import io.gregor.testkit.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ports of a run. Each node adds its id to a base port, as {@code {9090+node}} does. All stay reserved, so that no
 * other test answers on a port that must be closed.
 */
final class Ports implements AutoCloseable {
    private static final int FOR_LISTENERS = 8;
    private static final int FOR_THE_RELAY = 2;

    private final List<FreePorts.Reserved> reserved = new ArrayList<>();
    private final List<Integer> bases;

    Ports(int nodes) {
        bases = Stream.generate(() -> reserveRow(nodes))
                .limit(3 + FOR_LISTENERS + FOR_THE_RELAY)
                .toList();
    }

    private int reserveRow(int length) {
        int last = 0;
        for (int inRow = 0; inRow < length; ) {
            FreePorts.Reserved next = GregorProcess.reservePort();
            reserved.add(next);
            inRow = next.port() == last + 1 ? inRow + 1 : 1;
            last = next.port();
        }
        return last - length;
    }

    int controller(int nodeId) {
        return bases.get(0) + nodeId;
    }

    int interBroker(int nodeId) {
        return bases.get(1) + nodeId;
    }

    /** The port on which users log in. Its listener never changes. */
    int users(int nodeId) {
        return bases.get(2) + nodeId;
    }

    /** The base ports of the operator's listeners. They are few, so that one listener often gets another's former port. */
    List<Integer> bases() {
        return bases.subList(3, 3 + FOR_LISTENERS);
    }

    /** The base ports between which the listener of {@link Relays} moves. */
    List<Integer> relayBases() {
        return bases.subList(3 + FOR_LISTENERS, bases.size());
    }

    @Override
    public void close() {
        reserved.forEach(FreePorts.Reserved::close);
    }
}
