package io.gregor.itest.faults.hosts;

import io.gregor.itest.Background;
import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Schedule;
import io.gregor.itest.faults.Testbed;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Immutable. Nodes that are killed, paused and restarted. */
public final class ProcessFaults implements Part {
    @Override
    public List<Fault> faults() {
        return List.of(
                new Fault("kill", (testbed, random) -> kill(List.of(Victims.one(testbed, random)))),
                new Fault("kill-all", (testbed, random) -> kill(testbed.nodes())),
                new Fault("pause", ProcessFaults::pause),
                new Fault("rolling-restart", ProcessFaults::rollingRestart));
    }

    private static Effect kill(List<Node> nodes) {
        nodes.stream().map(node -> Background.run(node::kill)).toList().forEach(CompletableFuture::join);
        return new Effect(Victims.names(nodes), () -> nodes.forEach(Node::start));
    }

    private static Effect pause(Testbed testbed, Random random) {
        HostedNode node = (HostedNode) Victims.one(testbed, random);
        node.signal("STOP");
        Schedule.pass(NodeSettings.SESSION);
        return new Effect(node.toString(), () -> node.signal("CONT"));
    }

    /** Like a hurried operator, it does not wait for full ISRs. */
    private static Effect rollingRestart(Testbed testbed, Random random) {
        List<Node> nodes = Victims.all(testbed, random);
        for (Node node : nodes) {
            new Health(testbed).awaitResponses();
            node.stop();
            node.start();
        }
        return Effect.done(Victims.names(nodes));
    }
}
