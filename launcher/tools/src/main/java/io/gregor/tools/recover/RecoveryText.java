package io.gregor.tools.recover;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.nio.file.Path;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.utils.Utils;

/** What {@code gregor recover} tells its operator before and after a recovery. Immutable. */
record RecoveryText(NodeConfig config, String clusterId, RecoveredSnapshot snapshot) {
    static final String OF_BROKER = """
            The newest copy has the highest epoch, and then the highest offset of its last change.
            If that is this copy, put it on a controller, and run gregor recover --from FOLDER there.
            """;

    String dryRun() {
        return """
                Run this on each node that is left, brokers too. The newest copy has the highest epoch,
                and then the highest offset of its last change; --from takes the copy of another node.

                After an earlier recovery, the newest copy is that of a node that refuses to join.
                With --yes, node %d becomes the only voter, at %s.
                  * Topics, ACLs, users, masks and settings from after the last change are lost.
                    A right that was taken away since then comes back.
                  * Each partition waits for all its replicas, and then takes the most recent log.
                  * The quorum goes on at epoch=%d offset=%d, and the producer ids at %d.

                dry run: nothing was changed
                """.formatted(
                config.nodeId(), address(), snapshot.id().epoch(), snapshot.id().offset(), snapshot.nextProducerId());
    }

    String done(Path kept) {
        String result = """
                Node %d is the only voter, at %s.
                Its previous metadata is in %s.

                """.formatted(config.nodeId(), address(), kept);
        String again = snapshot.margins() == 1 ? "" : """
                This replaces an earlier recovery. Stop each other node that has joined that recovery,
                and move its __cluster_metadata-0 out of the log directory.
                """;
        return result
                + again
                + (snapshot.voters().isEmpty()
                        ? "Start this node, and then each broker that does not run.\n"
                        : """
                1. Write this line into each node's file, in place of controller.quorum.voters, and add the other controllers to it:
                     controller.quorum.bootstrap.servers=%s
                   Add this line to the file of each controller:
                     controller.quorum.auto.join.enable=true
                2. Start this node.
                3. Format each controller that has lost its disk:
                     gregor format -c FILE -t %s --no-initial-controllers
                4. Start the other controllers, which become voters by themselves, and each broker that does not run.
                5. Run cluster:status, which names the brokers that partitions still wait for.
                """.formatted(address(), clusterId));
    }

    private String address() {
        Endpoint first = config.advertisedListeners(Role.CONTROLLER).getFirst();
        return Utils.formatAddress(String.valueOf(first.host()), first.port());
    }
}
