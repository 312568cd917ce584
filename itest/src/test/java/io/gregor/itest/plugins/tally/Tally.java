package io.gregor.itest.plugins.tally;

import io.gregor.api.metrics.PluginMetrics;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.framework.BundleContext;

/** A plugin that counts what its users tell it. Version 3 cannot be activated. Shared: any thread. */
public final class Tally implements CommandProvider {
    private final UUID instance = UUID.randomUUID();
    private final PluginMetrics.Counter counter;
    private final int version;

    public Tally(BundleContext context, PluginMetrics metrics) {
        version = context.getBundle().getVersion().getMajor();
        counter = metrics.counter("tally", "topic");
        metrics.gauge("tally_version")
                .track(() -> context.getBundle().getVersion().getMajor());
        if (version == 3) {
            throw new IllegalStateException("this version is broken");
        }
    }

    @ShellCommand(
            name = "tally:add",
            help = "counts",
            arguments = "TOPIC",
            example = "tally:add a",
            console = Access.LOGIN)
    public String add(CommandCall call) {
        call.require(AclOperation.DESCRIBE, ResourceType.TOPIC, call.arguments().get(0));
        counter.increment(call.arguments().get(0));
        return "counted for " + call.user();
    }

    @ShellCommand(name = "tally:list", help = "the counts", readOnly = true, console = Access.DESCRIBE)
    @Panel(
            title = "Tally",
            buttons = {"tally:add", "tally:wait"})
    public Rows list(CommandCall call) {
        Rows rows = new Rows("TOPIC", "COUNT");
        counter.counts().forEach((labels, count) -> rows.add(labels.get(0), count));
        return rows;
    }

    @ShellCommand(name = "tally:show", help = "which component answers", readOnly = true)
    public String show(CommandCall call) {
        return "version=" + version + " instance=" + instance;
    }

    @ShellCommand(name = "tally:wait", help = "waits until the topic 'go' is counted", console = Access.OWNER)
    public String waitForGo(CommandCall call) {
        counter.increment("waiting");
        while (!counter.counts().containsKey(List.of("go"))
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(20_000_000);
        }
        return show(call);
    }
}
