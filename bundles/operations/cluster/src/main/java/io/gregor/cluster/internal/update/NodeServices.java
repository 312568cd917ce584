package io.gregor.cluster.internal.update;

/** Finds the services that an update can replace, also after it has stopped this bundle. Shared: any thread. */
public interface NodeServices {
    /** The service of this moment; do not keep it. Throws {@link IllegalStateException} while there is none. */
    <T> T find(Class<T> type);
}
