package io.gregor.testsupport;

import io.gregor.api.metrics.PluginMetrics;
import java.lang.management.ManagementFactory;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads the metrics of plugins from the MBeans of the node in this JVM. Immutable. */
final class MetricBeans {
    private MetricBeans() {}

    static double sum(String name, String... labels) {
        PluginMetrics.checkNames(name);
        for (String label : labels) {
            if (!label.contains("=")) {
                throw new IllegalArgumentException("label=" + label + " must be NAME=VALUE, such as topic=orders");
            }
        }
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            double sum = 0;
            for (ObjectName bean :
                    server.queryNames(new ObjectName("io.gregor:type=Plugin*,name=" + name + ",*"), null)) {
                if (Stream.of(labels).allMatch(label -> has(bean, label.split("=", 2)))) {
                    String attribute = has(bean, "type", "PluginGauge") ? "Value" : "Count";
                    sum += ((Number) server.getAttribute(bean, attribute)).doubleValue();
                }
            }
            return sum;
        } catch (InstanceNotFoundException removedMeanwhile) {
            return sum(name, labels);
        } catch (JMException fault) {
            throw new IllegalStateException("metric=" + name + " cannot be read", fault);
        }
    }

    private static boolean has(ObjectName bean, String... label) {
        String value = bean.getKeyProperty(label[0]);
        return value != null && label[1].equals(value.startsWith("\"") ? ObjectName.unquote(value) : value);
    }
}
