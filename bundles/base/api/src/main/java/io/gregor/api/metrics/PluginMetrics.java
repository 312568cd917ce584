package io.gregor.api.metrics;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Declares a plugin's metrics, which the node shows in JMX and at {@code /metrics}. This OSGi service is registered
 * before plugins start, and stays through updates of Gregor. Any thread may call it and its metrics; no method blocks.
 *
 * <p>Declare a metric when the component is activated. All versions of a plugin that declare the same kind, name and
 * labels share it, so its values continue in a replacement. It ends when the last of them stops.
 *
 * <p>A metric has one <i>series</i> for each combination of label values, from its first use. Pass one value for each
 * label, in the order of the declaration; another number throws {@link IllegalArgumentException}. Null counts as empty,
 * and a value is cut after {@value #MAX_VALUE_LENGTH} characters. {@code /metrics} needs no login, so <b>a label value
 * must not be a secret</b>. The node adds the label {@code plugin}, the bundle's symbolic name.
 */
@ProviderType
public interface PluginMetrics {
    /** The metrics that one version of a plugin may declare. */
    int MAX_METRICS = 100;

    /** The series of one metric. A counter or timing records further combinations under {@link #OTHERS}. */
    int MAX_SERIES = 1_000;

    /** The characters of a label value that are kept. */
    int MAX_VALUE_LENGTH = 255;

    /** The value of each label in the series for all that is beyond {@link #MAX_SERIES}. */
    String OTHERS = "(others)";

    /**
     * Declares a counter. It is {@code plugin_NAME_total} at {@code /metrics}, and the attribute {@code Count} of
     * {@code io.gregor:type=PluginCounter,plugin=…,name=NAME}, with the labels as further keys.
     *
     * @throws IllegalArgumentException if {@link #checkNames} does, or beyond {@link #MAX_METRICS}
     */
    Counter counter(String name, String... labels);

    /**
     * Declares a gauge. It is {@code plugin_NAME}, and the attribute {@code Value} of the type {@code PluginGauge}.
     *
     * @throws IllegalArgumentException as {@link #counter} does
     */
    Gauge gauge(String name, String... labels);

    /**
     * Declares a timing. It is the summary {@code plugin_NAME_time_ms}, and of the type {@code PluginTiming}, with
     * {@code Count}, {@code Mean} and Kafka's percentiles in milliseconds. The percentiles cover the last 1,024 values.
     *
     * @throws IllegalArgumentException as {@link #counter} does
     */
    Timing timing(String name, String... labels);

    /**
     * Checks a declaration as the node does.
     *
     * @param name at most 100 characters: words of lower-case letters and digits with underscores between them,
     *     without the endings that the node adds
     * @param labels at most five different names of that form, other than {@code type}, {@code name}, {@code plugin}
     *     and {@code quantile}
     * @throws IllegalArgumentException if a name is not allowed
     */
    static void checkNames(String name, String... labels) {
        checkForm("metric", name);
        if (name.matches(".*_(total|time_ms(_count|_sum)?)")) {
            throw new IllegalArgumentException(
                    "metric=" + name + " must not end in _total or _time_ms, which the node adds");
        }
        Set<String> taken = new HashSet<>(Set.of("type", "name", "plugin", "quantile"));
        for (String label : labels) {
            checkForm("label", label);
            if (!taken.add(label) || labels.length > 5) {
                throw new IllegalArgumentException("labels=" + List.of(labels) + " of metric=" + name
                        + " must be at most 5 different names other than type, name, plugin and quantile");
            }
        }
    }

    private static void checkForm(String what, String name) {
        if (name.length() > 100 || !name.matches("[a-z][a-z0-9]*+(?:_[a-z0-9]++)*+")) {
            throw new IllegalArgumentException(
                    what + "=" + name + " must be lower-case words with _ between them, of at most 100 characters");
        }
    }

    /** What all kinds of metrics can do. */
    @ProviderType
    interface Metric {
        /** Removes the series whose label values match, such as those of a deleted topic. That makes room for others. */
        void removeIf(Predicate<List<String>> labelValues);
    }

    /** A number that only grows. */
    @ProviderType
    interface Counter extends Metric {
        /** Adds 1. */
        default void increment(@Nullable String... labelValues) {
            add(1, labelValues);
        }

        /**
         * Adds an amount. Each call looks its series up, so add once for a batch rather than for each record.
         *
         * @throws IllegalArgumentException if the amount is negative
         */
        void add(long amount, @Nullable String... labelValues);

        /** A copy of this node's counts, by label values and sorted by them, as a command would show them. */
        Map<List<String>, Long> counts();
    }

    /** A number that the plugin supplies when it is read. */
    @ProviderType
    interface Gauge extends Metric {
        /**
         * Sets the source of a series; beyond {@link #MAX_SERIES}, it has no effect. Of two versions of a plugin, the
         * one that serves is asked.
         *
         * @param value called by the threads of JMX and HTTP, and must not block; if it throws, the value is NaN
         */
        void track(DoubleSupplier value, @Nullable String... labelValues);
    }

    /** The distribution of durations. */
    @ProviderType
    interface Timing extends Metric {
        /** Records a duration in nanoseconds; a negative one counts as 0. */
        void record(long durationNs, @Nullable String... labelValues);
    }
}
