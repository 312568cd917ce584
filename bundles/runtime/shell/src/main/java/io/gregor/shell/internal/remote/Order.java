package io.gregor.shell.internal.remote;

import io.gregor.shell.internal.command.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A command that a node runs for the user of another, which vouches for that user. The names of the components are the
 * protocol. Immutable.
 *
 * @param isOwner whether the user is the calling node's own
 * @param mayAlter whether the user has ALTER on the cluster
 * @param notes the {@link Caller#notes} of the command that sends it
 */
public record Order(
        String command,
        List<String> words,
        String who,
        String source,
        boolean isOwner,
        boolean mayAlter,
        Map<String, String> notes) {
    /** The operation between nodes. */
    public static final String OPERATION = "command.run";

    /** The words of this command are a change's number, perhaps {@link #CONTROLLERS}, and the user's options. */
    public static final String UNDO = "change:undo";

    /** Says that nodes which are only controllers have taken part in the rollout that is undone. */
    public static final String CONTROLLERS = "--controllers";

    public static Order of(Caller caller, String command, List<String> words) {
        return new Order(
                command,
                words,
                caller.user(),
                caller.source(),
                caller.context().isEmpty(),
                caller.may(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER_NAME),
                caller.notes());
    }

    /** Returns the words of an {@link #UNDO}. */
    public static List<String> undoWords(long number, boolean hasControllers, List<String> options) {
        List<String> words = new ArrayList<>(List.of(Long.toString(number)));
        if (hasControllers) {
            words.add(CONTROLLERS);
        }
        words.addAll(options);
        return words;
    }

    /** The user's options of an {@link #UNDO}. */
    public List<String> undoOptions() {
        return words.stream().skip(1).filter(word -> !word.equals(CONTROLLERS)).toList();
    }
}
