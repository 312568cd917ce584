package io.gregor.internal.plugin;

import io.gregor.internal.change.PreparedChange;

/**
 * Holds instances of classes that the configuration names, and replaces them when a new version of their plugin is
 * deployed. Any number of these services may exist. The new version serves only if all of them accept it. Shared: the
 * threads of the deployer call it, for one plugin at a time.
 */
public interface PluginClassUser {
    /**
     * Creates the instances whose classes this loader finds in another place than before. It keeps an instance whose
     * class the loader does not find. May block.
     *
     * @param next also the context class loader
     * @throws RuntimeException with key, value and reason if an instance cannot be made; nothing has changed then
     */
    PreparedChange prepareClasses(ClassLoader next);
}
