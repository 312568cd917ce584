package io.gregor.dispatch.internal;

import com.yammer.metrics.core.Meter;
import com.yammer.metrics.core.MetricsRegistry;
import io.gregor.dispatch.internal.thread.RequestChannel;
import io.gregor.engine.timer.TicklessTimer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.metrics.stats.Rate;
import org.apache.kafka.common.metrics.stats.WindowedCount;
import org.apache.kafka.server.util.timer.TimerTask;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Measures how often all threads together can pass each kind of state that requests share. Shared: JMH's threads. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class SharedStateBenchmark {
    private final Meter meter = new MetricsRegistry().newMeter(getClass(), "meter", "requests", TimeUnit.SECONDS);
    private final Metrics metrics = new Metrics();
    private final Sensor sensor = metrics.sensor("sensor");
    private final TicklessTimer timer = TicklessTimer.ofPurgatory("benchmark", 1_000);
    private final RequestChannel channel = new RequestChannel(500);
    private final AtomicInteger inside = new AtomicInteger();

    /** For JMH. */
    public SharedStateBenchmark() {
        sensor.add(metrics.metricName("rate", "benchmark"), new Rate(new WindowedCount()));
    }

    @Benchmark
    public void meter() {
        meter.mark();
    }

    @Benchmark
    public void sensor() {
        sensor.record();
    }

    /** What a handler's gate does. */
    @Benchmark
    public int counter() {
        inside.incrementAndGet();
        return inside.decrementAndGet();
    }

    @Benchmark
    public int channelLock() {
        return channel.depth();
    }

    @Benchmark
    public void timer() {
        TimerTask task = new TimerTask(30_000) {
            @Override
            public void run() {}
        };
        timer.add(task);
        task.cancel();
    }
}
