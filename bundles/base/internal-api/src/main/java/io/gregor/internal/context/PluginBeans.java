package io.gregor.internal.context;

import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The MBeans of one version of a plugin in the platform's server. Two versions overlap during a switch, which they never
 * do in Kafka. The later one therefore takes a name from the earlier one, whose {@code close} then leaves it alone. Names
 * of other plugins and of the node conflict as usual. Shared: any thread.
 */
public final class PluginBeans {
    private static final Map<ObjectName, WeakReference<PluginContext>> HOLDERS = new ConcurrentHashMap<>();

    /** What this version has registered and not unregistered, even if a successor has taken the name. */
    private final Map<ObjectName, Object> registered = new ConcurrentHashMap<>();

    private final Map<ObjectName, WeakReference<PluginContext>> takenFrom = new ConcurrentHashMap<>();

    PluginBeans() {}

    /** In place of the server's method. */
    public static ObjectInstance registerMBean(MBeanServer server, Object bean, @Nullable ObjectName name)
            throws JMException {
        PluginContext caller = caller(server);
        if (caller == null || name == null) {
            return server.registerMBean(bean, name);
        }
        if (takeName(caller, name) && server.isRegistered(name)) {
            server.unregisterMBean(name);
        }
        return register(caller, bean, name);
    }

    private static ObjectInstance register(PluginContext owner, Object bean, ObjectName name) throws JMException {
        ObjectInstance made = ManagementFactory.getPlatformMBeanServer().registerMBean(bean, name);
        owner.beans.registered.put(name, bean);
        HOLDERS.put(name, new WeakReference<>(owner));
        return made;
    }

    /** In place of the server's method. */
    public static void unregisterMBean(MBeanServer server, @Nullable ObjectName name) throws JMException {
        PluginContext caller = caller(server);
        if (caller != null && name != null) {
            caller.beans.registered.remove(name);
            PluginContext holder = holder(name);
            if (holder != null && holder.succeeds(caller)) {
                return;
            }
            takeName(caller, name);
            HOLDERS.remove(name);
        }
        server.unregisterMBean(name);
    }

    /** In place of the server's method. The name of a previous version counts as free. */
    public static boolean isRegistered(MBeanServer server, @Nullable ObjectName name) {
        PluginContext caller = caller(server);
        PluginContext holder = name == null ? null : holder(name);
        return server.isRegistered(name) && (caller == null || holder == null || !caller.succeeds(holder));
    }

    /** Returns the names that a version has taken to the versions that still want them, because it was uninstalled. */
    public static void giveBack(Predicate<ClassLoader> isOfVersion) {
        for (PluginContext gone : PluginContext.all()) {
            if (isOfVersion.test(gone.own())) {
                gone.beans.takenFrom.forEach((name, previous) -> giveBack(gone, name, previous.get()));
                gone.beans.takenFrom.clear();
            }
        }
    }

    private static void giveBack(PluginContext gone, ObjectName name, @Nullable PluginContext previous) {
        Object bean = previous == null ? null : previous.beans.registered.get(name);
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        if (previous == null || bean == null || (server.isRegistered(name) && holder(name) != gone)) {
            return;
        }
        try {
            if (server.isRegistered(name)) {
                server.unregisterMBean(name);
            }
            register(previous, bean, name);
        } catch (JMException | RuntimeException fault) {
            LoggerFactory.getLogger(PluginBeans.class)
                    .warn("the previous version of a plugin does not get its MBean back: name={}", name, fault);
        }
    }

    /** Whether a previous version has the name, which is then noted. */
    private static boolean takeName(PluginContext caller, ObjectName name) {
        PluginContext holder = holder(name);
        if (holder == null || !caller.succeeds(holder)) {
            return false;
        }
        caller.beans.takenFrom.put(name, new WeakReference<>(holder));
        return true;
    }

    private static @Nullable PluginContext caller(MBeanServer server) {
        return server == ManagementFactory.getPlatformMBeanServer() ? PluginContext.current() : null;
    }

    private static @Nullable PluginContext holder(ObjectName name) {
        WeakReference<PluginContext> holder = HOLDERS.get(name);
        return holder == null ? null : holder.get();
    }
}
