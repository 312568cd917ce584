package io.gregor.prometheus.internal;

import io.gregor.shared.network.NetworkDomains;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * The series of the metrics that exist only as MBeans: those of requests and their handlers, and the domain
 * {@code io.gregor}. Owned by the thread that scrapes.
 */
final class BeanMetrics {
    private static final String GREGOR = "io.gregor";
    private static final String REQUEST = "request";
    private static final List<ObjectName> PATTERNS = Stream.of(
                    NetworkDomains.KAFKA + ":type=RequestMetrics,*",
                    NetworkDomains.KAFKA + ":type=RequestChannel,name=RequestQueueSize",
                    NetworkDomains.CONTROLLER + ":type=RequestMetrics,*",
                    NetworkDomains.CONTROLLER + ":type=RequestChannel,name=RequestQueueSize",
                    "kafka.server:type=KafkaRequestHandlerPool,*",
                    GREGOR + ":*")
            .map(BeanMetrics::pattern)
            .toList();

    /** Dashboards have panels for these. The histograms of other APIs appear with their first request. */
    private static final Set<String> ALWAYS_SHOWN =
            Set.of("Produce", "Fetch", "FetchConsumer", "FetchFollower", "Metadata");

    private static final String[] HISTOGRAM = {
        "50thPercentile",
        "75thPercentile",
        "95thPercentile",
        "98thPercentile",
        "99thPercentile",
        "999thPercentile",
        "Count",
        "Mean"
    };

    private static final Set<String> GREGOR_COUNTERS = Set.of(
            "AllocatedBytes",
            "AnswerNs",
            "BusyNs",
            "BytesFromClients",
            "BytesToClients",
            "Calls",
            "Disconnects",
            "Errors",
            "Failures",
            "Faults",
            "FilterCalls",
            "FilterFaults",
            "FilterNs",
            "OpenedConnections",
            "Refusals",
            "Requests");

    private final MBeanServer server;
    private final Families.Group<ObjectName> group;
    private long seenChanges = -1;

    BeanMetrics(MBeanServer server, Families families) {
        this.server = server;
        this.group = families.group(this::series);
    }

    static boolean reads(ObjectName name) {
        return PATTERNS.stream().anyMatch(pattern -> pattern.apply(name));
    }

    void update(long changes) {
        if (changes != seenChanges) {
            List<ObjectName> all = new ArrayList<>();
            PATTERNS.forEach(pattern -> all.addAll(server.queryNames(pattern, null)));
            removeUnusedApis(all);
            group.update(all);
            seenChanges = changes;
        }
    }

    private static void removeUnusedApis(List<ObjectName> all) {
        Set<String> used = new HashSet<>();
        ALWAYS_SHOWN.forEach(api -> used.add(NetworkDomains.KAFKA + api));
        for (ObjectName name : all) {
            if ("RequestsPerSec".equals(name.getKeyProperty("name"))) {
                used.add(api(name));
            }
        }
        all.removeIf(name -> name.getKeyProperty(REQUEST) != null && !used.contains(api(name)));
    }

    private static String api(ObjectName name) {
        return name.getDomain() + name.getKeyProperty(REQUEST);
    }

    private List<Series> series(ObjectName object) {
        BeanName bean = BeanName.of(object);
        if (bean.domain().equals(GREGOR)) {
            Name own = new Name("plugin_" + bean.name(), bean.tags());
            return switch (bean.type()) {
                case "PluginCounter" ->
                    List.of(Series.number(own.suffixed(Type.TOTAL), Type.COUNTER, attribute(object, "Count")));
                case "PluginGauge" -> List.of(Series.number(own, Type.GAUGE, attribute(object, "Value")));
                case "PluginTiming" -> List.of(Series.summary(own.suffixed("_time_ms"), () -> summary(object)));
                default -> ofGregor(object, bean);
            };
        } else if (bean.name().endsWith("PerSec") || bean.name().endsWith("Percent")) {
            return KafkaNames.meter(
                    bean,
                    attribute(object, "Count"),
                    attribute(object, "MeanRate"),
                    attribute(object, "OneMinuteRate"));
        } else if (bean.tags().containsKey(REQUEST)) {
            return KafkaNames.histogram(bean, () -> summary(object));
        }
        return KafkaNames.gauge(bean, attribute(object, "Value"));
    }

    /** Of the texts only the state is a label: the others are sentences, and each new one would start a series. */
    private List<Series> ofGregor(ObjectName object, BeanName bean) {
        Map<String, String> labels = new HashMap<>(bean.tags());
        if (!bean.name().isEmpty()) {
            labels.put("name", bean.name());
        }
        List<Series> all = new ArrayList<>();
        for (MBeanAttributeInfo info : attributes(object)) {
            String attribute = info.getName();
            Name name = new Name(KafkaNames.snakeCase("gregor_" + bean.type() + '_' + attribute), labels);
            if (attribute.equals("State")) {
                all.add(Series.text(name, "state", attribute(object, attribute)));
            } else if (GREGOR_COUNTERS.contains(attribute)) {
                all.add(Series.number(name.suffixed(Type.TOTAL), Type.COUNTER, attribute(object, attribute)));
            } else if (!info.getType().equals(String.class.getName())) {
                all.add(Series.number(name, Type.GAUGE, attribute(object, attribute)));
            }
        }
        return all;
    }

    private List<MBeanAttributeInfo> attributes(ObjectName object) {
        try {
            return Arrays.asList(server.getMBeanInfo(object).getAttributes());
        } catch (JMException gone) {
            return List.of();
        }
    }

    private Supplier<@Nullable Object> attribute(ObjectName object, String attribute) {
        return () -> {
            try {
                return server.getAttribute(object, attribute);
            } catch (JMException gone) {
                return null;
            }
        };
    }

    /** Reads all attributes in one call, because each call merges the histograms of all threads. */
    private double @Nullable [] summary(ObjectName object) {
        try {
            List<Attribute> read = server.getAttributes(object, HISTOGRAM).asList();
            double[] values = new double[HISTOGRAM.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = ((Number) read.get(i).getValue()).doubleValue();
            }
            // The mean covers all values since the start, so this is their sum.
            values[values.length - 1] *= values[values.length - 2];
            return values;
        } catch (JMException gone) {
            return null;
        }
    }

    private static ObjectName pattern(String pattern) {
        try {
            return new ObjectName(pattern);
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalArgumentException(pattern, impossible);
        }
    }
}
