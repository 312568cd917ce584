package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.jar.RefusedChangeException;

/**
 * The change of one bundle to its new version, which is installed and resolved. Owned by the deployer thread.
 *
 * <pre>
 *  resolved ──begin──▶ serves ──keep──▶ the old version is uninstalled
 *      └────────────────┴───────back──▶ the new version is uninstalled
 * </pre>
 */
interface Takeover {
    /** The symbolic name; several are separated by commas. */
    String name();

    /** Lets the new version serve. After an exception the caller calls {@link #back}. */
    void begin() throws RefusedChangeException;

    /** Lets the old version serve again, whether or not {@link #begin} was called. Throws if it does not. */
    void back() throws RefusedChangeException;

    /** Ends the old version. */
    void keep();
}
