package io.gregor.plugins.internal.deploy;

import io.gregor.api.RequestHandler;
import io.gregor.plugins.internal.switching.ReadinessCheck;
import io.gregor.shared.services.PropertyValues;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/** Checks whether a bundle has handlers for API keys that other bundles already serve. Immutable. */
final class HandlerOverrideCheck {
    private static final String KEY = "api.key";

    private final BundleContext context;
    private final ReadinessCheck readinessCheck;

    HandlerOverrideCheck(BundleContext context, ReadinessCheck readinessCheck) {
        this.context = context;
        this.readinessCheck = readinessCheck;
    }

    /**
     * Whether a component of this bundle, satisfied or not, is a handler for a key that another bundle's handler
     * serves.
     */
    boolean isOverriding(Bundle bundle) {
        Set<Integer> keys = new HashSet<>();
        for (ComponentDescriptionDTO component : readinessCheck.enabled(bundle)) {
            if (Set.of(component.serviceInterfaces).contains(RequestHandler.class.getName())) {
                keys.addAll(PropertyValues.numbers(component.properties.get(KEY)));
            }
        }
        return !keys.isEmpty() && isServedByOthers(bundle, keys);
    }

    private boolean isServedByOthers(Bundle bundle, Set<Integer> keys) {
        try {
            for (ServiceReference<RequestHandler> one : context.getServiceReferences(RequestHandler.class, null)) {
                List<Integer> served = PropertyValues.numbers(one.getProperty(KEY));
                if (!bundle.equals(one.getBundle()) && served.stream().anyMatch(keys::contains)) {
                    return true;
                }
            }
            return false;
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
