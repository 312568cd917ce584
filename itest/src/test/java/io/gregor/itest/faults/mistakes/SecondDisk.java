package io.gregor.itest.faults.mistakes;

import io.gregor.itest.faults.Fault;
import io.gregor.itest.faults.Fault.Effect;
import io.gregor.itest.faults.Fault.Needs;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Schedule;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.changes.ScratchTopic;
import io.gregor.itest.faults.changes.Steps;
import io.gregor.itest.faults.hosts.Health;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shared: any thread. Gives one voter two log directories, and leaves one of them out for a start. The other voters
 * keep a single one, so a run has both kinds.
 */
public final class SecondDisk implements Part {
    /** A broker tells the controller of its new directories, and sets logs aside, soon after its start. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private volatile Node owner;
    private volatile Optional<Path> leftOut = Optional.empty();

    @Override
    public List<Fault> faults() {
        return List.of(
                new Fault("disk-left-out", (testbed, random) -> leaveOut(testbed), Needs.FULL_ISRS_AND_NO_CHANGE));
    }

    @Override
    public void open(Testbed testbed) {
        owner = testbed.voters().get((int) (testbed.seed() % testbed.voters().size()));
    }

    @Override
    public void settings(Node node, Map<String, String> settings) {
        if (node == owner) {
            settings.put(
                    "metadata.log.dir", node.dataDirectory().resolve("metadata").toString());
            settings.put(
                    "log.dirs",
                    Stream.of("a", "b")
                            .map(node.dataDirectory()::resolve)
                            .filter(disk -> !leftOut.equals(Optional.of(disk)))
                            .map(Path::toString)
                            .collect(Collectors.joining(",")));
        }
    }

    /** The disk has logs of the load, and the only replica of a topic. That need not be served again, but must stay. */
    private Effect leaveOut(Testbed testbed) {
        ScratchTopic topic = ScratchTopic.ofFault(testbed, "left-out", List.of(owner), Map.of());
        Path disk = owner.logDirectoryOf(topic.partition()).orElseThrow();
        restart(testbed, Optional.of(disk));
        return new Effect(owner + " starts without " + owner.home().relativize(disk) + ", then with it", () -> {
            restart(testbed, Optional.empty());
            LogFiles files = new LogFiles(owner.dataDirectory(), topic.partition());
            List<String> erased =
                    Steps.withinAFault().read("the files of " + owner, () -> files.erased(topic.acknowledged()));
            if (!erased.isEmpty()) {
                testbed.timeline()
                        .finding(
                                "erased",
                                "%d of %d acknowledged records of partition=%s are on no disk of %s, or marked for deletion"
                                        .formatted(
                                                erased.size(),
                                                topic.acknowledged().size(),
                                                topic.partition(),
                                                owner));
            }
            topic.delete();
            new Health(testbed).requireWhole();
        });
    }

    private void restart(Testbed testbed, Optional<Path> without) {
        owner.stop();
        leftOut = without;
        owner.start();
        new Health(testbed).awaitResponses(List.of(owner));
        Schedule.pass(SETTLING);
    }
}
