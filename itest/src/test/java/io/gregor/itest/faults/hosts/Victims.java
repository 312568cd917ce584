package io.gregor.itest.faults.hosts;

import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Testbed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/** Immutable. Chooses nodes by the seed alone, so that Gregor and Kafka get the same ones. */
public final class Victims {
    private Victims() {}

    public static List<Node> all(Testbed testbed, Random random) {
        List<Node> voters = new ArrayList<>(testbed.voters());
        Collections.shuffle(voters, random);
        return voters;
    }

    public static Node one(Testbed testbed, Random random) {
        return all(testbed, random).get(0);
    }

    /** The most that leave a quorum. */
    static List<Node> minority(Testbed testbed, Random random) {
        return all(testbed, random).subList(0, (testbed.voters().size() - 1) / 2);
    }

    public static String names(List<Node> nodes) {
        return nodes.stream().map(Node::toString).collect(Collectors.joining(", "));
    }
}
