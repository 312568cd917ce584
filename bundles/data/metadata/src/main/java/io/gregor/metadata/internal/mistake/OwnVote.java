package io.gregor.metadata.internal.mistake;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node with the voter set: a controller should be in it, and a broker's id should not. It judges only
 * a log that has caught up, since an earlier part has earlier voters. Shared: any thread.
 */
public final class OwnVote {
    private static final Logger LOGGER = LoggerFactory.getLogger(OwnVote.class);

    private final Member member;
    private final ReplicaKey self;
    private final boolean joinsByItself;
    private final AtomicReference<Standing> standing = new AtomicReference<>(Standing.SOUND);
    private volatile @Nullable Node leader;

    private enum Standing {
        SOUND,
        /** A controller whose id is not among the voters. */
        OBSERVER,
        /** A controller whose id is a voter's, with another directory id. */
        FORMER_VOTER,
        BROKER_WITH_VOTERS_ID
    }

    public OwnVote(Member member) {
        this.member = member;
        this.self = ReplicaKey.of(member.config().nodeId(), member.identity().metadataDirectoryId());
        this.joinsByItself = member.settings().autoJoin();
    }

    /** The local log has all that this leader has committed. Reports a standing that is new. */
    public void caughtUp(Node withLeader) {
        leader = withLeader;
        VoterSet voters = member.voters().get();
        Standing now = standingIn(voters);
        if (standing.getAndSet(now) == now || now == Standing.SOUND) {
            return;
        }
        String line = line(now, voters, withLeader);
        if (now == Standing.OBSERVER || joinsByItself) {
            LOGGER.info("{}", line); // a step of adding or removing a controller
        } else {
            member.error().accept(line);
        }
    }

    /** Why this controller does not vote, and the way out. Empty until it has caught up. */
    public Optional<String> missing() {
        Node known = leader;
        VoterSet voters = member.voters().get();
        Standing now = standingIn(voters);
        return known == null || now == Standing.SOUND || !member.isController()
                ? Optional.empty()
                : Optional.of(line(now, voters, known));
    }

    private Standing standingIn(VoterSet voters) {
        boolean hasId = voters.voterIds().contains(self.id());
        if (!member.isController()) {
            return hasId ? Standing.BROKER_WITH_VOTERS_ID : Standing.SOUND;
        }
        if (voters.isVoter(self)) {
            return Standing.SOUND;
        }
        return hasId ? Standing.FORMER_VOTER : Standing.OBSERVER;
    }

    private String line(Standing now, VoterSet voters, Node known) {
        String id = "node.id=" + self.id();
        if (now == Standing.BROKER_WITH_VOTERS_ID) {
            return id + " of this broker is also the id of a controller, and the broker ends when that one leads: "
                    + Member.OTHER_ID;
        }
        String fact = id + " is an observer and does not vote";
        if (joinsByItself) {
            return fact + " yet: it joins by itself, since controller.quorum.auto.join.enable=true";
        }
        String tool = "kafka-metadata-quorum.sh --bootstrap-controller " + Member.address(known);
        String add = tool + " --command-config FILE_OF_THIS_NODE add-controller";
        if (now == Standing.OBSERVER) {
            return fact + "; to make it a voter, run on its machine: " + add;
        }
        Uuid previous = voters.voterKeys().stream()
                .filter(key -> key.id() == self.id())
                .flatMap(key -> key.directoryId().stream())
                .findFirst()
                .orElse(Uuid.ZERO_UUID);
        return fact + ": the quorum has directory.id=" + previous + " for this id, and this node has directory.id="
                + member.identity().metadataDirectoryId() + "; if that voter still runs, this node needs another id;"
                + " if this node got a new disk, stop no other controller before you have run on its machine: " + tool
                + " remove-controller --controller-id " + self.id() + " --controller-directory-id " + previous + " && "
                + add;
    }
}
