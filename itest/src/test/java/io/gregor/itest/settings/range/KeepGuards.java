package io.gregor.itest.settings.range;

import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A policy against deleting a key {@code filter.*}. Immutable. */
public final class KeepGuards implements BundleActivator, AlterConfigPolicy {
    @Override
    public void start(BundleContext context) {
        context.registerService(AlterConfigPolicy.class, this, null);
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata change) {
        change.configs().forEach((key, value) -> {
            if (key.startsWith("filter.") && value == null) {
                throw new PolicyViolationException(key + " must stay");
            }
        });
    }

    @Override
    public void configure(Map<String, ?> values) {}

    @Override
    public void close() {}
}
