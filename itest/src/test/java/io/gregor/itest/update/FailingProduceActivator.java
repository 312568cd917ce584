package io.gregor.itest.update;

import io.gregor.api.FilteredRequest;
import io.gregor.api.RequestFilter;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Refuses every eighth Produce with an error that clients retry. Shared: any thread. */
public final class FailingProduceActivator implements BundleActivator, RequestFilter {
    private final AtomicInteger requests = new AtomicInteger();

    @Override
    public void start(BundleContext context) {
        context.registerService(RequestFilter.class, this, new Hashtable<>(Map.of("api.key", 0, "role", "broker")));
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        if (requests.incrementAndGet() % 8 == 0) {
            request.refuse(Errors.KAFKA_STORAGE_ERROR, "this release does worse");
        }
    }

    @Override
    public void stop(BundleContext context) {
        // The framework unregisters the service.
    }
}
