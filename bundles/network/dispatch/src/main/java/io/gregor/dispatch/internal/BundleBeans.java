package io.gregor.dispatch.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.dispatch.internal.jmx.Beans;
import io.gregor.internal.node.Role;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps one MBean {@code io.gregor:type=Bundle} for each plugin that has handlers or filters in this role, under the
 * plugin's symbolic name. Shared: any thread; a handler thread registers the MBeans, so the caller does not wait.
 */
public final class BundleBeans {
    private final Role role;
    private final Beans beans;
    private final RoleBundles bundles;
    private final Consumer<Runnable> background;

    @GuardedBy("this")
    private Set<String> shown = Set.of();

    private volatile Set<String> wanted = Set.of();

    /**
     * @param background runs work on a thread that may block
     */
    public BundleBeans(Role role, Beans beans, RoleBundles bundles, Consumer<Runnable> background) {
        this.role = role;
        this.beans = beans;
        this.bundles = bundles;
        this.background = background;
    }

    /** Updates the set of MBeans after handlers or filters were added or removed. */
    public void refresh() {
        if (!wanted.equals(bundles.pluginNames())) {
            background.accept(this::show);
        }
    }

    private synchronized void show() {
        Set<String> names = bundles.pluginNames();
        wanted = names;
        for (String gone : shown) {
            if (!names.contains(gone)) {
                beans.remove(name(gone));
            }
        }
        for (String come : names) {
            if (!shown.contains(come)) {
                beans.add(name(come), new BundleBean(bundles, come));
            }
        }
        shown = names;
    }

    private String name(String symbolicName) {
        return "io.gregor:type=Bundle,name=" + symbolicName + ",role=" + role.property();
    }
}
