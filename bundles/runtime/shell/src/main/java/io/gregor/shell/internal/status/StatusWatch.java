package io.gregor.shell.internal.status;

import io.gregor.internal.node.EngineThread;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's checks every ten seconds for the {@link ConditionGauges}, so that a scrape only reads numbers and waits
 * for no check. Shared: any thread.
 */
@Component(immediate = true)
public final class StatusWatch {
    private static final Logger LOGGER = LoggerFactory.getLogger(StatusWatch.class);
    private static final long INTERVAL_S = 10;

    private final OwnState state;
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Called by Declarative Services. */
    @Activate
    public StatusWatch(@Reference OwnState state) {
        this.state = state;
    }

    @Activate
    void start() {
        EngineThread.daemon("gregor-status-watch", this::watch).start();
    }

    @Deactivate
    void stop() {
        stopped.countDown();
    }

    private void watch() {
        ConditionGauges gauges = new ConditionGauges();
        try {
            while (!stopped.await(INTERVAL_S, TimeUnit.SECONDS)) {
                update(gauges);
            }
            gauges.remove();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (JMException refused) {
            LOGGER.warn("the metrics of the status cannot be removed", refused);
        }
    }

    private void update(ConditionGauges gauges) {
        try {
            gauges.show(state.read().conditions());
        } catch (JMException | RuntimeException fault) {
            // A check may meet a service that stops together with this component.
            if (stopped.getCount() > 0) {
                LOGGER.warn("the metrics of the status keep their last values", fault);
            }
        }
    }
}
