package io.gregor.internal.context;

import java.sql.Driver;
import java.sql.DriverAction;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The JDBC drivers of one version of a plugin. {@link DriverManager} searches for drivers once in the life of the JVM,
 * and keeps them for good. Here each version is searched, and the manager gets a {@link WeakDriver}. So a driver works
 * for as long as any object of its version is in use, and no longer. Shared: any thread.
 */
public final class PluginDrivers {
    private final List<Registered> registered = new CopyOnWriteArrayList<>();
    private volatile boolean isSearched;

    private record Registered(Driver driver, @Nullable DriverAction action, WeakDriver weak) {}

    PluginDrivers() {}

    /** Lets the drivers of the calling plugin register themselves. Precedes each question to the manager. */
    public static void search() {
        PluginContext context = PluginContext.current();
        if (context == null || context.drivers.isSearched) {
            return;
        }
        try {
            ServiceLoader.load(Driver.class, context.own()).forEach(registersItself -> {});
        } catch (ServiceConfigurationError | LinkageError fault) {
            LoggerFactory.getLogger(PluginDrivers.class).warn("a JDBC driver of a plugin cannot be loaded", fault);
        }
        context.drivers.isSearched = true;
    }

    /** In place of the manager's method. */
    public static void registerDriver(Driver driver) throws SQLException {
        registerDriver(driver, null);
    }

    /** In place of the manager's method. */
    public static void registerDriver(Driver driver, @Nullable DriverAction action) throws SQLException {
        for (Driver known : Collections.list(DriverManager.getDrivers())) {
            if (known instanceof WeakDriver weak && weak.isCollected()) {
                DriverManager.deregisterDriver(weak);
            }
        }
        List<Registered> all = PluginContext.of(driver.getClass()).drivers.registered;
        if (all.stream().noneMatch(one -> one.driver() == driver)) {
            WeakDriver weak = new WeakDriver(driver);
            all.add(new Registered(driver, action, weak));
            DriverManager.registerDriver(weak);
        }
    }

    /** In place of the manager's method. */
    public static void deregisterDriver(@Nullable Driver driver) throws SQLException {
        if (driver == null || driver.getClass().getClassLoader() == null) {
            return;
        }
        List<Registered> all = PluginContext.of(driver.getClass()).drivers.registered;
        for (Registered one : List.copyOf(all)) {
            if (one.driver() == driver && all.remove(one)) {
                DriverManager.deregisterDriver(one.weak());
                if (one.action() != null) {
                    one.action().deregister();
                }
            }
        }
    }

    /** The driver behind an answer of the manager; null if it is not for the calling plugin. */
    public static @Nullable Driver unwrap(Driver driver) {
        return driver instanceof WeakDriver weak ? weak.visible() : driver;
    }

    /** The drivers of the calling plugin behind an answer of the manager. */
    public static Stream<Driver> unwrap(Stream<Driver> drivers) {
        return drivers.map(PluginDrivers::unwrap).filter(Objects::nonNull).toList().stream();
    }

    /** The drivers of the calling plugin behind an answer of the manager. */
    public static Enumeration<Driver> unwrap(Enumeration<Driver> drivers) {
        return Collections.enumeration(
                unwrap(Collections.list(drivers).stream()).toList());
    }
}
