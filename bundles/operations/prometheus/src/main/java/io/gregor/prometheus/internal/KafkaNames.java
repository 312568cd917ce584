package io.gregor.prometheus.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;

/**
 * Names Kafka's metrics as the JMX exporter does with the rules of Strimzi and with those of Confluent. Immutable.
 *
 * <p>Where the two give different names, a metric has both. Where they give the same name, it is one series with the
 * labels in both spellings, {@code clientId} and {@code clientid}. So no sum over a name counts a metric twice.
 */
final class KafkaNames {
    private static final String PERCENT = "Percent";
    private static final String PER_SECOND = "PerSec";
    private static final String SOCKETS = "socket-server-metrics";
    private static final Set<String> JOINED_BY_STRIMZI =
            Set.of("raft-metrics", "raft-channel-metrics", "broker-metadata-metrics");
    private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");

    private KafkaNames() {}

    /** An MBean with the attribute {@code Value}. */
    static List<Series> gauge(BeanName bean, Supplier<? extends @Nullable Object> value) {
        if (bean.name().contains(PERCENT) && bean.tags().size() < 2) {
            return List.of(
                    Series.number(strimzi(bean, PERCENT, "_percent"), Type.GAUGE, value),
                    Series.number(confluent(bean), Type.GAUGE, value));
        }
        return List.of(numberOrText(both(bean), bean.name(), Type.GAUGE, value));
    }

    /** An MBean with the attribute {@code Count}. */
    static List<Series> counter(BeanName bean, Supplier<? extends @Nullable Object> count) {
        return List.of(
                bean.name().contains(PER_SECOND)
                        ? Series.number(strimzi(bean, PER_SECOND, Type.TOTAL), Type.COUNTER, count)
                        : Series.number(new Name(family(bean) + "_count", labels(bean)), Type.UNTYPED, count),
                Series.number(confluent(bean), Type.UNTYPED, count));
    }

    /** An MBean with a count and rates. Prometheus computes rates from counts, so only percentages have theirs. */
    static List<Series> meter(
            BeanName bean,
            Supplier<? extends @Nullable Object> count,
            Supplier<? extends @Nullable Object> meanRate,
            Supplier<? extends @Nullable Object> oneMinuteRate) {
        List<Series> all = new ArrayList<>(counter(bean, count));
        if (bean.name().contains(PERCENT)) {
            all.add(Series.number(strimzi(bean, PERCENT, "_percent"), Type.GAUGE, meanRate));
            all.add(Series.number(confluent(bean).suffixed("_oneminuterate"), Type.GAUGE, oneMinuteRate));
        }
        return all;
    }

    /** An MBean with percentiles; see {@link Series#summary}. */
    static List<Series> histogram(BeanName bean, Supplier<double @Nullable []> values) {
        return List.of(Series.summary(both(bean), values));
    }

    /** A metric of Kafka's own registry, which JMX shows as an attribute of {@code kafka.server:type=<group>}. */
    static List<Series> attribute(MetricName metric, Supplier<? extends @Nullable Object> value) {
        Map<String, String> tags = new HashMap<>(metric.tags());
        tags.values().removeIf(tag -> tag == null || tag.isEmpty());
        String plain = family("kafka.server", metric.group(), metric.name());
        String joined = family("kafka.server", metric.group().replace("-", ""), metric.name());
        List<Name> names;
        if (metric.group().equals(SOCKETS)) {
            Name confluent = new Name(joined, respelled(tags, KafkaNames::snakeCase));
            if (tags.containsKey("cipher")) {
                names = List.of(new Name(plain + "_tls_info", tags));
            } else {
                String suffix = tags.containsKey("clientSoftwareName") ? "_software" : "";
                names = List.of(new Name(plain + suffix, tags), confluent);
            }
        } else if (JOINED_BY_STRIMZI.contains(metric.group())) {
            names = List.of(new Name(joined, tags), new Name(plain, tags));
        } else {
            names = List.of(new Name(plain, tags));
        }
        Type type = metric.name().endsWith("-total") ? Type.COUNTER : Type.GAUGE;
        return names.stream()
                .map(name -> numberOrText(name, metric.name(), type, value))
                .toList();
    }

    static String snakeCase(String camelCase) {
        return lowerCase(WORD_START.matcher(camelCase).replaceAll("_"));
    }

    private static Series numberOrText(Name name, String label, Type type, Supplier<? extends @Nullable Object> value) {
        return isText(value) ? Series.text(name, lowerCase(label), value) : Series.number(name, type, value);
    }

    /** A gauge may fail until its owner has started. */
    private static boolean isText(Supplier<? extends @Nullable Object> value) {
        try {
            return value.get() instanceof String;
        } catch (RuntimeException notYet) {
            return false;
        }
    }

    /** Strimzi replaces the end of a name, from the given word on. */
    private static Name strimzi(BeanName bean, String word, String suffix) {
        String start = bean.name().substring(0, bean.name().lastIndexOf(word));
        return new Name(family(bean.domain(), bean.type(), start) + suffix, labels(bean));
    }

    private static Name confluent(BeanName bean) {
        return new Name(family(bean), respelled(labels(bean), KafkaNames::lowerCase));
    }

    private static Name both(BeanName bean) {
        Map<String, String> labels = labels(bean);
        labels.putAll(respelled(labels, KafkaNames::lowerCase));
        return new Name(family(bean), labels);
    }

    private static Map<String, String> labels(BeanName bean) {
        Map<String, String> labels = new HashMap<>(bean.tags());
        if (labels.containsKey("brokerHost") && labels.containsKey("brokerPort")) {
            labels.put("broker", labels.remove("brokerHost") + ':' + labels.remove("brokerPort"));
        }
        return labels;
    }

    private static Map<String, String> respelled(Map<String, String> labels, UnaryOperator<String> spelling) {
        Map<String, String> respelled = new HashMap<>();
        labels.forEach((label, value) -> respelled.put(spelling.apply(label), value));
        return respelled;
    }

    private static String family(BeanName bean) {
        return family(bean.domain(), bean.type(), bean.name());
    }

    private static String family(String domain, String type, String name) {
        return lowerCase(domain + '_' + type + '_' + name);
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
