package io.gregor.internal.plugin;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.common.Configurable;
import org.osgi.framework.ServiceReference;

/** Sees that a plugin's service is configured once, although each version of its user binds it. Shared: any thread. */
public final class ConfiguredServices {
    private static final Map<ServiceReference<?>, WeakReference<Configurable>> CONFIGURED =
            Collections.synchronizedMap(new WeakHashMap<>());

    private ConfiguredServices() {}

    /** Runs {@code configure}, unless an earlier call for this service has done so without an exception. */
    public static void once(ServiceReference<?> reference, Configurable service, Runnable configure) {
        WeakReference<Configurable> known = CONFIGURED.get(reference);
        if (known == null || known.get() != service) {
            configure.run();
            CONFIGURED.put(reference, new WeakReference<>(service));
        }
    }
}
