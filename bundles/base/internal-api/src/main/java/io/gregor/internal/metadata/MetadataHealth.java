package io.gregor.internal.metadata;

import java.util.Optional;
import org.apache.kafka.controller.metrics.ControllerMetadataMetrics;
import org.apache.kafka.server.fault.FaultHandler;
import org.apache.kafka.server.metrics.BrokerServerMetrics;

/**
 * The fault handlers for loading and applying metadata. Each logs the fault and counts it in Kafka's metrics. A service
 * of the metadata bundle. Shared: any thread.
 */
public interface MetadataHealth {
    /** A record or snapshot could not be read. Fatal on a controller; no more snapshots are written. */
    FaultHandler loading();

    /** An image could not be applied by a publisher. Not fatal. */
    FaultHandler publishing();

    /** The controller cannot continue. Fatal; no more snapshots are written. */
    FaultHandler fatalController();

    /** A controller operation failed unexpectedly. Not fatal. */
    FaultHandler controller();

    /** Kafka's broker metadata metrics; empty without the broker role. */
    Optional<BrokerServerMetrics> brokerMetrics();

    /** Kafka's controller metadata metrics; empty without the controller role. */
    Optional<ControllerMetadataMetrics> controllerMetrics();
}
