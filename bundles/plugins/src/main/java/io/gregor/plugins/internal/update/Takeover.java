package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.deploy.PluginBundle;
import io.gregor.plugins.internal.jar.RefusedJarException;

/**
 * The change of one bundle to its new version, which is installed and resolved. Owned by the deployer thread.
 *
 * <pre>
 *  resolved ──begin──▶ serves ──keep──▶ the old version is uninstalled
 *      └────────────────┴───────back──▶ the new version is uninstalled
 * </pre>
 */
interface Takeover {
    /** The new version. */
    PluginBundle next();

    /** Lets the new version serve. After an exception the caller calls {@link #back}. */
    void begin() throws RefusedJarException;

    /** Lets the old version serve again, whether or not {@link #begin} was called. */
    void back();

    /** Ends the old version. */
    void keep();
}
