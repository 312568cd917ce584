package io.gregor.itest.faults.changes;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.faults.Node;
import java.util.List;

/** Immutable. A row of {@code plugin:list}. */
record PluginRow(String version, String state, long uses, long failures) {
    /** The versions of a plugin on a node. Throws unless the node serves, because a starting one lists too few. */
    static List<PluginRow> of(Node node, String name) {
        Probe.of(node).brokers();
        return shell(node, "plugin:list")
                .lines()
                .map(line -> line.split(" +"))
                .filter(cells -> cells[0].equals(name))
                .map(cells -> new PluginRow(
                        cells[1],
                        cells[2],
                        Long.parseLong(cells[3]) + Long.parseLong(cells[5]),
                        Long.parseLong(cells[4]) + Long.parseLong(cells[6])))
                .toList();
    }

    /** The output of a command that must succeed. */
    static String shell(Node node, String command) {
        Finished finished = node.shell(command);
        if (finished.status() != 0) {
            throw new IllegalStateException(finished.output());
        }
        return finished.output();
    }

    boolean is(String expectedVersion, String expectedState) {
        return version.equals(expectedVersion) && state.equals(expectedState);
    }
}
