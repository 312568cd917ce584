package io.gregor.itest.faults.disk;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Fault.Needs;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.changes.ScratchTopic;
import io.gregor.itest.faults.disk.FaultyDisk.State;
import io.gregor.itest.faults.hosts.Health;
import io.gregor.itest.faults.hosts.Victims;
import io.gregor.itest.faults.work.Bystanders;
import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** Shared: any thread. Puts each voter's data directory on a {@link FaultyDisk}. */
public final class Disks implements Part {
    private static final Path PROGRAM = Path.of("/run/faulty-disk");

    private final Map<Node, FaultyDisk> disks = new ConcurrentHashMap<>();
    private volatile List<Node> voters = List.of();

    @Override
    public List<Fault> faults() {
        return List.of(
                broken(State.FULL),
                broken(State.READ_ONLY),
                broken(State.FAILING),
                new Fault("power-loss", this::powerLoss, Needs.FULL_ISRS),
                new Fault("last-replica-power-loss", this::lastReplicaPowerLoss, Needs.FULL_ISRS_AND_NO_CHANGE),
                new Fault("disk-hangs", this::hang, Needs.FULL_ISRS_AND_NO_CHANGE));
    }

    @Override
    public void open(Testbed testbed) {
        voters = testbed.voters();
        try {
            Commands.sh("fuse=$(pkg-config --cflags --libs fuse3); gcc -std=gnu2x -O1 -o %s faults/disk/*.c $fuse"
                    .formatted(PROGRAM));
        } catch (IllegalStateException notBuilt) {
            throw new IllegalStateException(
                    "faulty-disk cannot be built; install gcc, pkg-config and libfuse3-dev, or see the log", notBuilt);
        }
        try {
            SelfCheck.run(PROGRAM, testbed.directory().resolve("disk-check"));
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Override
    public void prepare(Node node) {
        if (voters.contains(node)) {
            disks.put(node, new FaultyDisk(PROGRAM, node.dataDirectory()));
        }
    }

    /** A failed log directory stays offline until a restart, so the repair includes one. */
    private Fault broken(State state) {
        return new Fault("disk-" + state.word, (testbed, random) -> {
            Node node = Victims.one(testbed, random);
            node.mayEnd();
            disks.get(node).become(state);
            return new Effect(node.toString(), () -> {
                testbed.timeline()
                        .note(
                                "disk-repaired",
                                node + (node.isAlive() ? " still runs, and is killed" : " has ended by itself"));
                node.kill();
                disks.get(node).repair();
                node.start();
            });
        });
    }

    private Effect powerLoss(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        return new Effect(node + ", " + cutPower(node, random), node::start);
    }

    /**
     * The case that eligible leader replicas exist for (KIP-966). The last member of the ISR loses acknowledged records,
     * and returns before the only replica that still has them. It must not become the leader.
     */
    private Effect lastReplicaPowerLoss(Testbed testbed, Random random) {
        List<Node> nodes = Victims.all(testbed, random).subList(0, 3);
        Node behind = nodes.get(0);
        Node eligible = nodes.get(1);
        Node last = nodes.get(2);
        behind.stop();
        eligible.stop();
        String loss = cutPower(last, random);
        return new Effect(Victims.names(nodes) + ": two stop, then the last loses power, " + loss, () -> {
            last.start();
            behind.start();
            try {
                new Health(testbed).awaitResponses(List.of(last, behind));
            } finally {
                eligible.start();
            }
            new Health(testbed).awaitResponses(nodes);
        });
    }

    /** Both topics have one replica, because followers share their fetcher threads between partitions. */
    private Effect hang(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        ScratchTopic hung = ScratchTopic.ofFault(testbed, "hung", List.of(node), Map.of());
        ScratchTopic healthy = ScratchTopic.ofFault(testbed, "healthy", List.of(node), Map.of());
        String pauses;
        try (Bystanders clients = new Bystanders(node, hung.partition(), healthy.partition(), testbed.timeline())) {
            disks.get(node).hang(hung.partition().toString());
            int hungWrites;
            try {
                pauses = clients.watch();
            } finally {
                hungWrites = disks.get(node).resume();
            }
            if (hungWrites == 0) {
                throw new IllegalStateException("no write to partition=" + hung.partition() + " reached the disk");
            }
            clients.awaitHungWrites();
        }
        hung.delete();
        healthy.delete();
        return Effect.done(node + ", " + pauses);
    }

    private String cutPower(Node node, Random random) {
        node.kill();
        return disks.get(node).losePower(random.nextBoolean() ? 0 : random.nextInt(100));
    }

    @Override
    public void close() {
        disks.values().forEach(FaultyDisk::close);
    }
}
