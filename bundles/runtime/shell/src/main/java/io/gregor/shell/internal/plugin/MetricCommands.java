package io.gregor.shell.internal.plugin;

import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Table;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.osgi.service.component.annotations.Component;

/** Shows the metrics that plugins have declared, from their MBeans. Immutable. */
@Component
public final class MetricCommands implements CommandSet {
    @Command(
            name = "plugin:metrics",
            help =
                    "lists the metrics that this node's plugins have declared, with a row for each combination of labels",
            arguments = Table.FILTERS,
            example = "plugin:metrics metric=refused_records",
            details = "The `value` of a timing is the number of its durations.",
            readOnly = true)
    @JsonNames("plugin metric labels value")
    public Table metrics(List<String> filters) {
        Table table = new Table("PLUGIN", "METRIC", "LABELS", "VALUE");
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            for (ObjectName bean :
                    new TreeSet<>(server.queryNames(new ObjectName("io.gregor:plugin=*,type=Plugin*,*"), null))) {
                add(table, server, bean);
            }
        } catch (JMException fault) {
            throw new IllegalStateException("the metrics of the plugins cannot be read", fault);
        }
        return table.matching(filters);
    }

    private static void add(Table table, MBeanServer server, ObjectName bean) throws JMException {
        Map<String, String> labels = new TreeMap<>(bean.getKeyPropertyList());
        labels.replaceAll((_, value) -> value.startsWith("\"") ? ObjectName.unquote(value) : value);
        String attribute = "PluginGauge".equals(labels.remove("type")) ? "Value" : "Count";
        try {
            table.add(
                    labels.remove("plugin"),
                    labels.remove("name"),
                    Cell.list(labels.entrySet().stream().map(Object::toString).toList()),
                    server.getAttribute(bean, attribute));
        } catch (InstanceNotFoundException removedMeanwhile) {
            // The plugin has left.
        }
    }
}
