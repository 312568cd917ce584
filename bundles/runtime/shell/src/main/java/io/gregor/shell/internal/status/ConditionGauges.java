package io.gregor.shell.internal.status;

import io.gregor.internal.status.Condition;
import io.gregor.shared.jmx.PlatformBeans;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/**
 * Shows the number of a node's conditions by check and level, as {@code gregor_status_conditions}. A series appears with
 * its first condition, and then stays. Owned by the thread of {@link StatusWatch}; any thread reads the gauges.
 */
final class ConditionGauges {
    /** Plugins name their checks, so those beyond this many series share one name. */
    static final int MAX_SERIES = 200;

    private final Map<ObjectName, Gauge> gauges = new HashMap<>();

    /** The attribute of a series; public because JMX requires it. Shared: any thread. */
    public interface Count {
        /** The lines that this node adds to the status. */
        int getConditions();
    }

    private static final class Gauge implements Count {
        private volatile int conditions;

        @Override
        public int getConditions() {
            return conditions;
        }
    }

    void show(List<Condition> conditions) throws JMException {
        Map<ObjectName, Integer> counts = new HashMap<>();
        for (Condition one : conditions) {
            ObjectName own = name(one.check(), one.level());
            ObjectName name = gauges.containsKey(own) || gauges.size() < MAX_SERIES ? own : name("others", one.level());
            if (!gauges.containsKey(name)) {
                Gauge gauge = new Gauge();
                PlatformBeans.replace(name, new StandardMBean(gauge, Count.class));
                gauges.put(name, gauge);
            }
            counts.merge(name, 1, Integer::sum);
        }
        gauges.forEach((name, gauge) -> gauge.conditions = counts.getOrDefault(name, 0));
    }

    void remove() throws JMException {
        for (ObjectName name : gauges.keySet()) {
            PlatformBeans.remove(name);
        }
    }

    private static ObjectName name(String check, Condition.Level level) throws JMException {
        return new ObjectName("io.gregor:type=Status,check=" + check + ",level="
                + level.name().toLowerCase(Locale.ROOT));
    }
}
