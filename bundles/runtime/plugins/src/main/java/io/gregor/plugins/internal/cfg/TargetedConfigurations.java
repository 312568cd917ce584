package io.gregor.plugins.internal.cfg;

import io.gregor.plugins.internal.switching.BundleInstaller;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;

/**
 * The entries in Configuration Admin. Each is targeted at one installed bundle, as {@code PID|name|version|location}. So
 * two versions of a plugin can run with different values, and no other bundle with that PID gets any. Owned by the
 * deployer thread.
 */
record TargetedConfigurations(BundleContext context) {
    private static final String OURS = "(service.pid=*|" + BundleInstaller.LOCATION + "*)";

    /** The location of an entry that no bundle is to get. */
    private static final String NOWHERE = "withdrawn";

    private interface Edit {
        void make(ConfigurationAdmin admin, List<Configuration> ours) throws IOException;
    }

    /** Makes these the only entries of a bundle that is not started. */
    void put(Bundle bundle, Map<String, Map<String, Object>> byPid) throws IOException {
        String location = bundle.getLocation();
        edit((admin, ours) -> {
            for (Configuration one : ours) {
                if (location.equals(one.getBundleLocation()) && !byPid.containsKey(pid(one))) {
                    withdraw(one);
                }
            }
            for (Map.Entry<String, Map<String, Object>> one : byPid.entrySet()) {
                Configuration entry = admin.getConfiguration(
                        String.join(
                                "|",
                                one.getKey(),
                                bundle.getSymbolicName(),
                                bundle.getVersion().toString(),
                                location),
                        location);
                entry.update(FrameworkUtil.asDictionary(one.getValue()));
                if (NOWHERE.equals(entry.getBundleLocation())) {
                    entry.setBundleLocation(location);
                }
            }
        });
    }

    /**
     * Removes the values of the bundles that are uninstalled. When an entry is deleted, Declarative Services restarts each
     * component with that PID that has no configuration, whatever the entry's target was.
     *
     * @param unconfigured the PIDs of such components, whose entries are therefore only emptied
     */
    void tidy(Set<String> unconfigured) throws IOException {
        edit((admin, ours) -> {
            for (Configuration one : ours) {
                if (context.getBundle(one.getPid().split("\\|", 4)[3]) != null) {
                    continue;
                }
                if (!unconfigured.contains(pid(one))) {
                    one.delete();
                } else if (!NOWHERE.equals(one.getBundleLocation())) {
                    withdraw(one);
                }
            }
        });
    }

    private static void withdraw(Configuration entry) throws IOException {
        entry.setBundleLocation(NOWHERE);
        entry.update(FrameworkUtil.asDictionary(Map.of()));
    }

    private static String pid(Configuration entry) {
        return entry.getPid().split("\\|", 2)[0];
    }

    private void edit(Edit edit) throws IOException {
        ServiceReference<ConfigurationAdmin> reference = context.getServiceReference(ConfigurationAdmin.class);
        ConfigurationAdmin admin = reference == null ? null : context.getService(reference);
        if (admin == null) {
            throw new IOException("Configuration Admin is stopped");
        }
        try {
            Configuration[] ours = admin.listConfigurations(OURS);
            edit.make(admin, ours == null ? List.of() : List.of(ours));
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException("filter=" + OURS, impossible);
        } finally {
            context.ungetService(reference);
        }
    }
}
