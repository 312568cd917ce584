package io.gregor.testsupport.docs;

import io.gregor.api.metrics.PluginMetrics;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import io.gregor.api.shell.ShellCommand.Access;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts refused records by topic, and shows them in the shell and the console. */
@Component
public final class Refusals implements CommandProvider {
    private final PluginMetrics.Counter refused;

    @Activate
    public Refusals(@Reference PluginMetrics metrics) {
        refused = metrics.counter("refused_records", "topic");
    }

    @ShellCommand(name = "refusal:add", help = "counts a refusal", arguments = "TOPIC", example = "refusal:add orders")
    public String add(CommandCall call) {
        String topic = call.arguments().get(0);
        refused.increment(topic);
        return "counted";
    }

    @ShellCommand(name = "refusal:list", help = "refused records", readOnly = true, console = Access.DESCRIBE)
    @Panel(title = "Refusals", rates = "records")
    public Rows list(CommandCall call) {
        Rows rows = new Rows("TOPIC", "RECORDS");
        refused.counts().forEach((labels, count) -> rows.add(labels.get(0), count));
        return rows;
    }

    @ShellCommand(
            name = "refusal:reset",
            help = "forgets a topic's refusals",
            arguments = "TOPIC: its name",
            example = "refusal:reset orders",
            console = Access.LOGIN)
    public String reset(CommandCall call) {
        String topic = call.arguments().get(0);
        call.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, topic);
        refused.removeIf(List.of(topic)::equals);
        return "reset by " + call.user();
    }
}
