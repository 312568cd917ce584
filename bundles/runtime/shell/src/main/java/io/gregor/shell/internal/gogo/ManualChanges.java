package io.gregor.shell.internal.gogo;

import io.gregor.internal.change.Journal;
import io.gregor.internal.plugin.ManualBundles;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Job;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;

/**
 * Writes the life of {@link ManualBundles} into the journal. Shared: the threads that change bundles. The listener is
 * synchronous, so that the thread of a command tells who runs it.
 */
public final class ManualChanges implements SynchronousBundleListener {
    private static final Map<Integer, String> EVENTS = Map.of(
            BundleEvent.INSTALLED, "installed by hand, until the node stops",
            BundleEvent.STARTED, "started",
            BundleEvent.STOPPED, "stopped",
            BundleEvent.UPDATED, "updated",
            BundleEvent.UNINSTALLED, "uninstalled");

    private final Bundle framework;
    private final Supplier<@Nullable Journal> journal;
    private final Function<CommandSession, String> user;

    /** The last recorded state, by bundle id. */
    private final Map<Long, String> states = new ConcurrentHashMap<>();

    /** Starts from the bundles that are there. */
    public ManualChanges(Bundle framework, Supplier<@Nullable Journal> journal, Function<CommandSession, String> user) {
        this.framework = framework;
        this.journal = journal;
        this.user = user;
        for (Bundle bundle : framework.getBundleContext().getBundles()) {
            if (ManualBundles.contain(bundle)) {
                states.put(bundle.getBundleId(), state(bundle));
            }
        }
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        Bundle bundle = event.getBundle();
        String what = EVENTS.get(event.getType());
        if (what == null || !ManualBundles.contain(bundle) || framework.getState() == Bundle.STOPPING) {
            return;
        }
        String after = event.getType() == BundleEvent.UNINSTALLED ? null : state(bundle);
        String before = after == null ? states.remove(bundle.getBundleId()) : states.put(bundle.getBundleId(), after);
        Journal present = journal.get();
        if (present != null) {
            Job job = Job.Utils.current();
            present.add(
                    job == null ? "" : user.apply(job.session()),
                    job == null ? "node" : "shell",
                    entry(bundle, before),
                    entry(bundle, after),
                    Journal.State.APPLIED,
                    "applied: bundle " + bundle.getBundleId() + " " + what);
        }
    }

    private static String state(Bundle bundle) {
        return bundle.getVersion() + " (" + ManualBundles.file(bundle).getFileName()
                + (bundle.getState() == Bundle.ACTIVE ? ", started)" : ", not started)");
    }

    private static Map<String, String> entry(Bundle bundle, @Nullable String state) {
        return state == null ? Map.of() : Map.of("plugin " + ManualBundles.name(bundle), state);
    }
}
