package io.gregor.dispatch.internal.thread;

import io.gregor.dispatch.internal.jmx.Beans;
import io.gregor.dispatch.internal.jmx.DecayingRate;
import io.gregor.dispatch.internal.jmx.RateBean;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.AbstractConfig;

/** The combined idle metric of the handler threads of all roles in the process. Shared: any thread. */
public final class HandlerThreads implements AutoCloseable {
    public static final String DOMAIN_AND_TYPE = "kafka.server:type=KafkaRequestHandlerPool,name=";

    private final IdleTime idle = new IdleTime();
    private final DecayingRate idleRate = new DecayingRate(idle::ns, true, System.nanoTime());
    private final Beans beans;

    /** Registers the MBean. */
    public HandlerThreads(AbstractConfig config) {
        beans = new Beans(config);
        beans.add(DOMAIN_AND_TYPE + "RequestHandlerAvgIdlePercent", bean(idleRate));
    }

    /** The mean idle time of the threads. */
    public IdleTime idle() {
        return idle;
    }

    /** The fraction of time that the threads are idle. */
    public DecayingRate idleRate() {
        return idleRate;
    }

    /** Creates an idle MBean. Kafka calls the value a percentage, but 1 means always idle. */
    public static RateBean bean(DecayingRate idleRate) {
        return new RateBean(idleRate, System::nanoTime, "percent", TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        beans.close();
    }
}
