package io.gregor.internal.shell;

import io.gregor.api.shell.Panel;
import io.gregor.api.shell.ShellCommand;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The commands that plugins offer to the users of the console. A service of the shell. Shared: any thread. */
public interface PluginRoutes {
    /** The status of a command that has refused its caller. */
    int DENIED = 3;

    /** A command of the version that serves. Do not keep it, since it holds the plugin's classes. */
    record Offered(ShellCommand command, @Nullable Panel panel) {}

    /** The rights of a user. Shared: any thread. */
    interface Invoker {
        /** The name for the journal. */
        String who();

        /** Empty for the node's own user. */
        Optional<RequestContext> clusterUser();

        /** The authorizer logs a denial only if {@code isLogged}. */
        boolean isAllowed(AclOperation operation, ResourceType type, String name, boolean isLogged);
    }

    /** Those that have a route, by name. */
    List<Offered> offered();

    /**
     * Runs a command on the calling thread, and returns its JSON.
     *
     * @param checked the declaration that the caller has checked the user against; a newer one with other rights fails
     */
    Commands.Result run(ShellCommand checked, Invoker user, List<String> arguments);
}
