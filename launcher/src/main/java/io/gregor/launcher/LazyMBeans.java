package io.gregor.launcher;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Builds an MBean server that is also an {@link Executor}. It runs its tasks before the first call that could see an MBean
 * of a log or a partition, and later ones at once. The engine registers those MBeans in such a task, so a node that
 * nobody watches through JMX never pays for them. Immutable; JMX creates it by its name.
 */
public final class LazyMBeans extends MBeanServerBuilder {
    private static final String BUILDER = "javax.management.builder.initial";

    /** The types whose MBeans the engine's {@code FilteringJmxReporter} holds back, by their domains. */
    private static final Map<String, String> LAZY_TYPES = Map.of("kafka.log", "Log", "kafka.cluster", "Partition");

    /** For JMX. */
    public LazyMBeans() {}

    /** Creates the platform's server, unless an agent has done so or the operator names another builder. */
    static void install() {
        if (System.getProperty(BUILDER) == null) {
            System.setProperty(BUILDER, LazyMBeans.class.getName());
            try {
                ManagementFactory.getPlatformMBeanServer();
            } finally {
                // A bundle that creates a server of its own could not load this class.
                System.clearProperty(BUILDER);
            }
        }
    }

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, @Nullable MBeanServer outer, MBeanServerDelegate delegate) {
        Calls calls = new Calls();
        MBeanServer lazy = (MBeanServer) Proxy.newProxyInstance(
                LazyMBeans.class.getClassLoader(), new Class<?>[] {MBeanServer.class, Executor.class}, calls);
        calls.server = super.newMBeanServer(defaultDomain, outer == null ? lazy : outer, delegate);
        return lazy;
    }

    private static boolean couldSeeLazyBean(String method, @Nullable Object[] arguments) {
        return switch (method) {
            case "getMBeanCount", "getDomains" -> true;
            case "queryNames", "queryMBeans" -> !(arguments[0] instanceof ObjectName name) || couldMatch(name);
            default -> arguments.length > 0 && arguments[0] instanceof ObjectName name && couldMatch(name);
        };
    }

    private static boolean couldMatch(ObjectName name) {
        if (name.isDomainPattern()) {
            return true;
        }
        String lazyType = LAZY_TYPES.get(name.getDomain());
        if (lazyType == null) {
            return false;
        }
        String type = name.getKeyProperty("type");
        return type == null || type.equals(lazyType) || name.isPropertyValuePattern("type");
    }

    /** Passes each call on to the real server. Shared: any thread. */
    private static final class Calls implements InvocationHandler {
        /** Guarded by this object, which other callers wait for while the tasks run. */
        private final List<Runnable> tasks = new ArrayList<>();

        private volatile @Nullable MBeanServer server;
        private volatile boolean haveTasksRun;

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
            Object[] arguments = given == null ? new Object[0] : given;
            if (method.getDeclaringClass() == Executor.class) {
                execute((Runnable) arguments[0]);
                return null;
            }
            if (method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            if (!haveTasksRun && couldSeeLazyBean(method.getName(), arguments) && !Thread.holdsLock(this)) {
                runTasks();
            }
            try {
                return method.invoke(server, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }

        private synchronized void execute(Runnable task) {
            if (haveTasksRun) {
                task.run();
            } else {
                tasks.add(task);
            }
        }

        private synchronized void runTasks() {
            while (!tasks.isEmpty()) {
                tasks.remove(0).run();
            }
            haveTasksRun = true;
        }
    }
}
