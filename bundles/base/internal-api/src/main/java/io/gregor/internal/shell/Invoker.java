package io.gregor.internal.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;

/** A user who runs a command over HTTP, and their rights. Shared: any thread. */
public interface Invoker {
    /** The name for the journal. */
    String who();

    /** Empty for the node's own user. */
    Optional<RequestContext> clusterUser();

    /** The authorizer logs a denial only if {@code isLogged}. */
    boolean isAllowed(AclOperation operation, ResourceType type, String name, boolean isLogged);

    /** Whether it is known that nothing is hidden from the user. */
    default boolean seesAll() {
        return false;
    }

    /**
     * Runs a further command as if the user had sent it to its route: after the checks of that route, and with its line in
     * the audit log.
     *
     * @throws IllegalArgumentException if the route refuses it
     */
    default <T> T throughRoute(CommandSpec command, List<String> words, Supplier<T> run) {
        throw new IllegalArgumentException("command=" + command.name() + " cannot be run by this command");
    }

    /**
     * As {@link #throughRoute}, for a command of the shell that runs together with others. It makes the checks of the route now.
     *
     * @return writes the line of the audit log; call it once, with whether the command has succeeded
     */
    default Consumer<Boolean> admit(CommandSpec command, List<String> words) {
        throw new IllegalArgumentException("command=" + command.name() + " cannot be run by this command");
    }
}
