package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.command.UsageException;
import io.gregor.shell.internal.output.Details;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a change of settings needs from the other brokers if it concerns a listener or a thread pool. Shared: any thread. */
public interface ListenerChanges {
    /** The option's help. */
    String SKIP = "[--skip NODE]...: for a listener of the cluster, does not ask this broker, such as one that is down";

    /** Its help in a command of which every change with {@code --cluster} asks all brokers. */
    String SKIP_ANY = "[--skip NODE]...: with --cluster, does not ask this broker, such as one that is down";

    /** Returns the warnings about what a change means for other brokers, and for the next start with this file. */
    List<String> warnings(LayoutChange change, NodeConfig file);

    /** Makes a change after all brokers have prepared its first step, and waits until they confirm its last. */
    Details change(
            Invocation call,
            Map<String, @Nullable String> first,
            Map<String, @Nullable String> last,
            Supplier<Details> change);

    /** Whether a command has {@code --cluster}. Refuses {@code --skip} without it. */
    static boolean isForCluster(Invocation call) {
        if (call.has("--skip") && !call.has("--cluster")) {
            throw new UsageException("--skip needs --cluster");
        }
        return call.has("--cluster");
    }

    /** Returns the scope that a command's {@code --cluster} chooses. */
    static Scope scope(Invocation call) {
        return isForCluster(call) ? Scope.CLUSTER : Scope.NODE;
    }
}
