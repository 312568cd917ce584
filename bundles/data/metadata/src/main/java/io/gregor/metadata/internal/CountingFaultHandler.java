package io.gregor.metadata.internal;

import org.apache.kafka.server.fault.FaultHandler;

/**
 * Increments a metric for each fault, then passes the fault on. Shared: any thread.
 *
 * @param handler handles the fault
 * @param count increments the metric
 */
public record CountingFaultHandler(FaultHandler handler, Runnable count) implements FaultHandler {
    @Override
    public RuntimeException handleFault(String failureMessage, Throwable cause) {
        count.run();
        return handler.handleFault(failureMessage, cause);
    }
}
