package io.gregor.itest.faults.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Fault.Needs;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.changes.ScratchTopic;
import io.gregor.itest.faults.changes.Steps;
import io.gregor.itest.faults.hosts.Health;
import io.gregor.itest.faults.hosts.Victims;
import io.gregor.itest.faults.mistakes.LogFiles.Batch;
import io.gregor.testkit.Commands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Owned by the thread of the faults. Destroys data of one node that other nodes still have. */
public final class Mistakes implements Part {
    /** No application reads this topic before the end. One that does not check CRCs would take a damaged record. */
    private static final String FLIPPED_TOPIC = "probe";

    /** A broker keeps no second file for damage at the same offset. */
    private final Set<String> flippedBatches = new HashSet<>();

    @Override
    public List<Fault> faults() {
        return List.of(
                new Fault("folder-deleted", Mistakes::deleteFolder, Needs.FULL_ISRS_AND_NO_CHANGE),
                new Fault("empty-disk", Mistakes::emptyDisk, Needs.FULL_ISRS_AND_NO_CHANGE),
                new Fault("flipped-bit", this::flipBit, Needs.FULL_ISRS_AND_NO_CHANGE));
    }

    /**
     * Both replicas of a topic stop cleanly, so both may be elected. The one that loses its log returns first. It also
     * loses a log of the load, whose third replica runs on.
     */
    private static Effect deleteFolder(Testbed testbed, Random random) {
        List<Node> nodes = Victims.all(testbed, random).subList(0, 2);
        Node victim = nodes.get(0);
        Node whole = nodes.get(1);
        boolean keepsFolder = random.nextBoolean();
        List<TopicPartition> deleted = new ArrayList<>();
        List<TopicPartition> ofLoad = replicasOf(testbed, victim);
        if (!ofLoad.isEmpty()) {
            deleted.add(ofLoad.get(random.nextInt(ofLoad.size())));
        }
        ScratchTopic topic = ScratchTopic.ofFault(testbed, "deleted", nodes, Map.of());
        deleted.add(topic.partition());
        whole.stop();
        victim.stop();
        for (TopicPartition partition : deleted) {
            Path folder = victim.logDirectoryOf(partition).orElseThrow().resolve(partition.toString());
            Commands.sh((keepsFolder ? "rm -f %1$s/*.log %1$s/*index" : "rm -r %s").formatted(folder));
        }
        String detail = "%s stops, then %s, which loses the %s of %s"
                .formatted(whole, victim, keepsFolder ? "segments" : "folders", deleted);
        return new Effect(detail, () -> {
            Health health = new Health(testbed);
            victim.start();
            try {
                health.awaitResponses(List.of(victim));
            } finally {
                whole.start();
            }
            health.requireWhole();
            topic.check();
            topic.delete();
        });
    }

    /** On a node with one log directory, the metadata log goes too. */
    private static Effect emptyDisk(Testbed testbed, Random random) {
        Node node = Victims.one(testbed, random);
        Path disk =
                node.logDirectories().get(random.nextInt(node.logDirectories().size()));
        node.stop();
        Commands.sh("find %s -mindepth 1 -delete".formatted(disk));
        node.format();
        return new Effect(node + ", " + node.home().relativize(disk) + " is emptied and formatted", () -> {
            node.start();
            new Health(testbed).requireWhole();
        });
    }

    /** The broker runs on, and meets the damage when the operator has it verify the log. */
    private Effect flipBit(Testbed testbed, Random random) {
        Steps steps = Steps.withinAFault();
        List<Node> voters = Victims.all(testbed, random);
        TopicPartition partition = new TopicPartition(FLIPPED_TOPIC, random.nextInt(3));
        Node node = voters.stream()
                .filter(voter -> replicasOf(testbed, voter).contains(partition))
                .findFirst()
                .orElseThrow();
        LogFiles files = new LogFiles(node.dataDirectory(), partition);
        List<Batch> committed = steps.read("committed batches of " + partition, () -> committed(testbed, files));
        Batch batch = committed.get(random.nextInt(committed.size()));
        flippedBatches.add(batch.bytes());
        Batch flipped = batch.flipBit(random);
        String detail = "%s, partition=%s offset=%d".formatted(node, partition, batch.offset());
        String said = testbed.isKafka()
                ? ""
                : node.shell("replica:verify " + partition).output();
        steps.await("the repair of " + detail + " after [" + said.strip() + "]", () -> assertThat(
                        files.batches().stream().map(Batch::bytes).anyMatch(batch.bytes()::equals))
                .withFailMessage("the log does not have the batch as it was written")
                .isTrue());
        if (!steps.read("the files of " + partition, () -> files.erased(List.of(flipped.bytes())))
                .isEmpty()) {
            testbed.timeline().finding("erased", detail + ": the damaged file is not kept");
        }
        new Health(testbed).requireWhole();
        return Effect.done(detail);
    }

    private List<Batch> committed(Testbed testbed, LogFiles files) {
        long highWatermark = Waits.get(testbed.admin()
                        .listOffsets(Map.of(files.partition(), OffsetSpec.latest()))
                        .partitionResult(files.partition()))
                .offset();
        List<Batch> batches = files.batches().stream()
                .filter(batch -> batch.offset() < highWatermark && !flippedBatches.contains(batch.bytes()))
                .toList();
        assertThat(batches).isNotEmpty();
        return batches;
    }

    /** The node's partitions that have three replicas. */
    private static List<TopicPartition> replicasOf(Testbed testbed, Node node) {
        return Steps.withinAFault().read("the partitions", new Health(testbed)::partitions).entrySet().stream()
                .filter(partition -> partition.getValue().replicas().size() >= 3)
                .filter(partition -> Health.ids(partition.getValue().replicas()).contains(node.id()))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(TopicPartition::toString))
                .toList();
    }
}
