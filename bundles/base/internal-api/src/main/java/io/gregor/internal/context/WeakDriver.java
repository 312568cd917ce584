package io.gregor.internal.context;

import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a plugin's driver in {@code DriverManager} without keeping its classes. Like the manager, it serves only
 * callers who find the driver's class under its name, so each version of a plugin gets its own driver. Immutable.
 */
final class WeakDriver implements Driver {
    private final WeakReference<Driver> driver;

    WeakDriver(Driver driver) {
        this.driver = new WeakReference<>(driver);
    }

    boolean isCollected() {
        return driver.refersTo(null);
    }

    /** The driver, if the context class loader has its class. */
    @Nullable
    Driver visible() {
        Driver real = driver.get();
        ClassLoader caller = Thread.currentThread().getContextClassLoader();
        try {
            return real != null && Class.forName(real.getClass().getName(), false, caller) == real.getClass()
                    ? real
                    : null;
        } catch (ClassNotFoundException ofAnotherPlugin) {
            return null;
        }
    }

    @Override
    public @Nullable Connection connect(String url, Properties info) throws SQLException {
        Driver real = visible();
        return real == null ? null : real.connect(url, info);
    }

    @Override
    public boolean acceptsURL(String url) throws SQLException {
        Driver real = visible();
        return real != null && real.acceptsURL(url);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) throws SQLException {
        Driver real = visible();
        return real == null ? new DriverPropertyInfo[0] : real.getPropertyInfo(url, info);
    }

    @Override
    public int getMajorVersion() {
        Driver real = visible();
        return real == null ? 0 : real.getMajorVersion();
    }

    @Override
    public int getMinorVersion() {
        Driver real = visible();
        return real == null ? 0 : real.getMinorVersion();
    }

    @Override
    public boolean jdbcCompliant() {
        Driver real = visible();
        return real != null && real.jdbcCompliant();
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        Driver real = visible();
        if (real == null) {
            throw new SQLFeatureNotSupportedException("the driver belongs to another plugin");
        }
        return real.getParentLogger();
    }
}
