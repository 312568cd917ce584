package io.gregor.shared.jmx;

import java.lang.management.ManagementFactory;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Registers MBeans whose name a predecessor or an earlier node in this JVM may still hold. Shared: any thread. */
public final class PlatformBeans {
    private PlatformBeans() {}

    /** Registers an MBean in place of any that has this name. */
    public static void replace(ObjectName name, Object bean) throws JMException {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        if (server.isRegistered(name)) {
            remove(name);
        }
        server.registerMBean(bean, name);
    }

    /** Unregisters the MBean of this name, if there is one. */
    public static void remove(ObjectName name) throws JMException {
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
        } catch (InstanceNotFoundException gone) {
            return;
        }
    }
}
