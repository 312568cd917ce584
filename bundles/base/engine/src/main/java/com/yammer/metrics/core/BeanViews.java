package com.yammer.metrics.core;

import com.yammer.metrics.reporting.JmxReporter;
import com.yammer.metrics.stats.Snapshot;
import com.yammer.metrics.stats.UniformSample;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.management.Attribute;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;

/**
 * Yammer metrics that store nothing and read an MBean instead. Yammer's JMX reporter skips them, because it would
 * replace that MBean with its own. This class is in Yammer's package because the constructors of histograms and meters
 * are package-private. Shared: any thread.
 */
public final class BeanViews {
    private static final double[] QUANTILES = {0, 0.5, 0.75, 0.95, 0.98, 0.99, 0.999, 1};
    private static final String[] OF_QUANTILES = {
        "Min",
        "50thPercentile",
        "75thPercentile",
        "95thPercentile",
        "98thPercentile",
        "99thPercentile",
        "999thPercentile",
        "Max"
    };

    /** Drops the tick that each meter schedules, and so never starts a thread. */
    private static final ScheduledThreadPoolExecutor NO_TICKS =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());

    static {
        NO_TICKS.shutdown();
    }

    private BeanViews() {}

    /** Adds a view of an MBean that has the attributes of a histogram, a meter or a gauge. Ignores any other. */
    public static void add(MetricsRegistry registry, MetricName name, DynamicMBean bean) {
        List<String> attributes = Arrays.stream(bean.getMBeanInfo().getAttributes())
                .map(MBeanAttributeInfo::getName)
                .toList();
        if (attributes.contains("99thPercentile")) {
            registry.getOrAdd(name, new HistogramView(bean));
        } else if (attributes.contains("OneMinuteRate")) {
            registry.getOrAdd(name, new MeterView(bean));
        } else if (attributes.contains("Value")) {
            registry.getOrAdd(name, new GaugeView(bean));
        }
    }

    /** Whether the metric is a view. Who reads the MBeans as well skips those. */
    public static boolean isView(Metric metric) {
        return metric instanceof HistogramView || metric instanceof MeterView || metric instanceof GaugeView;
    }

    private static Object read(DynamicMBean bean, String attribute) {
        return bean.getAttributes(new String[] {attribute}).asList().get(0).getValue();
    }

    private static double[] numbers(DynamicMBean bean, String... attributes) {
        return bean.getAttributes(attributes).asList().stream()
                .map(Attribute::getValue)
                .mapToDouble(value -> ((Number) value).doubleValue())
                .toArray();
    }

    private static final class GaugeView extends Gauge<Object> {
        private final DynamicMBean bean;

        GaugeView(DynamicMBean bean) {
            this.bean = bean;
        }

        @Override
        public Object value() {
            return read(bean, "Value");
        }

        @Override
        public <T> void processWith(MetricProcessor<T> processor, MetricName name, T context) throws Exception {
            if (!(processor instanceof JmxReporter)) {
                super.processWith(processor, name, context);
            }
        }
    }

    private static final class MeterView extends Meter {
        private final DynamicMBean bean;

        MeterView(DynamicMBean bean) {
            super(NO_TICKS, (String) read(bean, "EventType"), (TimeUnit) read(bean, "RateUnit"), Clock.defaultClock());
            this.bean = bean;
        }

        @Override
        public long count() {
            return (Long) read(bean, "Count");
        }

        @Override
        public double meanRate() {
            return numbers(bean, "MeanRate")[0];
        }

        @Override
        public double oneMinuteRate() {
            return numbers(bean, "OneMinuteRate")[0];
        }

        @Override
        public double fiveMinuteRate() {
            return numbers(bean, "FiveMinuteRate")[0];
        }

        @Override
        public double fifteenMinuteRate() {
            return numbers(bean, "FifteenMinuteRate")[0];
        }

        @Override
        public <T> void processWith(MetricProcessor<T> processor, MetricName name, T context) throws Exception {
            if (!(processor instanceof JmxReporter)) {
                super.processWith(processor, name, context);
            }
        }
    }

    private static final class HistogramView extends Histogram {
        private final DynamicMBean bean;

        HistogramView(DynamicMBean bean) {
            super(new UniformSample(1));
            this.bean = bean;
        }

        @Override
        public long count() {
            return (Long) read(bean, "Count");
        }

        @Override
        public double min() {
            return numbers(bean, "Min")[0];
        }

        @Override
        public double max() {
            return numbers(bean, "Max")[0];
        }

        @Override
        public double mean() {
            return numbers(bean, "Mean")[0];
        }

        @Override
        public double stdDev() {
            return numbers(bean, "StdDev")[0];
        }

        @Override
        public double sum() {
            double[] both = numbers(bean, "Count", "Mean");
            return both[0] * both[1];
        }

        @Override
        public Snapshot getSnapshot() {
            return new Percentiles(numbers(bean, OF_QUANTILES));
        }

        @Override
        public <T> void processWith(MetricProcessor<T> processor, MetricName name, T context) throws Exception {
            if (!(processor instanceof JmxReporter)) {
                super.processWith(processor, name, context);
            }
        }
    }

    /** The values at {@link #QUANTILES}, with straight lines between them. */
    private static final class Percentiles extends Snapshot {
        private final double[] values;

        Percentiles(double[] values) {
            super(values);
            this.values = values;
        }

        @Override
        public double getValue(double quantile) {
            if (!(quantile >= 0 && quantile <= 1)) {
                throw new IllegalArgumentException("quantile=" + quantile + " must be between 0 and 1");
            }
            int found = Arrays.binarySearch(QUANTILES, Math.abs(quantile));
            if (found >= 0) {
                return values[found];
            }
            int above = -found - 1;
            double share = (quantile - QUANTILES[above - 1]) / (QUANTILES[above] - QUANTILES[above - 1]);
            return values[above - 1] + share * (values[above] - values[above - 1]);
        }
    }
}
