package io.gregor.internal.resident.node;

import io.gregor.internal.plugin.ServingState;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;

/** The value of a plugin's metric for one combination of label values, and its MBean. Shared: any thread. */
final class PluginSeries implements DynamicMBean {
    static final String COUNTER = "PluginCounter";
    static final String GAUGE = "PluginGauge";
    static final String TIMING = "PluginTiming";

    private static final String COUNT = "Count";
    private static final String VALUE = "Value";
    private static final int SAMPLES = 1_024;
    private static final List<String> PERCENTILES = List.of("50", "75", "95", "98", "99", "999");

    /** Of a counter. */
    final LongAdder sum = new LongAdder();

    /** Of a gauge, by bundle id. */
    final Map<Long, DoubleSupplier> sources = new ConcurrentHashMap<>();

    private final String type;
    private final Supplier<Map<Long, ServingState>> states;
    private final AtomicLong timed = new AtomicLong();
    private final DoubleAdder totalMs = new DoubleAdder();

    /** A ring without a lock: a reader may find the previous value in a place that is being written. */
    private final float[] lastMs;

    PluginSeries(String type, Supplier<Map<Long, ServingState>> states) {
        this.type = type;
        this.states = states;
        this.lastMs = new float[type.equals(TIMING) ? SAMPLES : 0];
    }

    void record(long durationNs) {
        double ms = (double) durationNs / 1e6;
        totalMs.add(ms);
        lastMs[(int) (timed.getAndIncrement() % SAMPLES)] = (float) ms;
    }

    private Map<String, Number> read() {
        return switch (type) {
            case COUNTER -> Map.of(COUNT, sum.sum());
            case GAUGE -> Map.of(VALUE, supplied());
            default -> distribution();
        };
    }

    private double supplied() {
        try {
            return ServingState.serving(sources.keySet(), states.get())
                    .map(sources::get)
                    .map(DoubleSupplier::getAsDouble)
                    .orElse(Double.NaN);
        } catch (RuntimeException | LinkageError ofPlugin) {
            return Double.NaN;
        }
    }

    private Map<String, Number> distribution() {
        long count = timed.get();
        Map<String, Number> values = new TreeMap<>();
        values.put(COUNT, count);
        values.put("Mean", totalMs.sum() / (double) Math.max(1, count));
        float[] sorted = Arrays.copyOf(lastMs, (int) Math.max(1, Math.min(count, SAMPLES)));
        Arrays.sort(sorted);
        for (String digits : PERCENTILES) {
            int rank = (int) Math.ceil(Double.parseDouble("0." + digits) * sorted.length);
            values.put(digits + "thPercentile", (double) sorted[rank - 1]);
        }
        return values;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        return Optional.ofNullable(read().get(name)).orElseThrow(() -> new AttributeNotFoundException(name));
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        Map<String, Number> values = read();
        return new AttributeList(Stream.of(names)
                .filter(values::containsKey)
                .map(name -> new Attribute(name, values.get(name)))
                .toList());
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        Set<String> names = type.equals(GAUGE) ? Set.of(VALUE) : read().keySet();
        MBeanAttributeInfo[] attributes = names.stream()
                .map(name ->
                        new MBeanAttributeInfo(name, name.equals(COUNT) ? "long" : "double", name, true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(type, "A metric of a plugin", attributes, null, null, null);
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException("attribute=" + attribute.getName() + " is read-only");
    }

    @Override
    public AttributeList setAttributes(AttributeList attributes) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) {
        throw new UnsupportedOperationException("a metric has no operation=" + operation);
    }
}
