package io.gregor.internal.resident.plugins;

import io.gregor.internal.change.Journal;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.plugin.ServingBundles;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.plugin.Updates.Release;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/**
 * What all versions of the {@code plugins} bundle on a node share. It is made once and passed on as it is, because the
 * version that runs an update still works with it after its successor has started. Shared: any thread, except for
 * {@link Work}.
 *
 * @param turn held by the one deployer thread that may act
 * @param code the installed plugins, in the order in which classes are looked up
 */
public record PluginsState(
        Semaphore turn,
        Work work,
        Bound bound,
        Releases releases,
        Start start,
        AtomicReference<List<PluginCode>> code) {

    /** The state at the start of the node. */
    public static PluginsState empty() {
        return new PluginsState(
                new Semaphore(1),
                new Work(
                        new AtomicReference<>(Snapshot.NONE),
                        new AtomicLong(),
                        new HashMap<>(),
                        new HashMap<>(),
                        new HashMap<>(),
                        new ArrayList<>()),
                new Bound(
                        new ConcurrentHashMap<>(),
                        ConcurrentHashMap.newKeySet(),
                        new AtomicReference<>(Map.of()),
                        new AtomicReference<>()),
                new Releases(new AtomicReference<>(List.of()), new AtomicReference<>("")),
                new Start(new AtomicReference<>(), new AtomicBoolean()),
                new AtomicReference<>(List.of()));
    }

    /** The classes and resources of one version of a plugin. Shared: any thread. */
    public interface PluginCode {
        /** Whether the class is in the plugin's own jars. Loads nothing. */
        boolean has(String className);

        /** Loads a class without initializing it. */
        Class<?> load(String className) throws ClassNotFoundException;

        /** The resources of this name; empty if there is none. */
        List<URL> urls(String name) throws IOException;

        /** The name of a class in a jar. */
        static String entry(String className) {
            return className.replace('.', '/') + ".class";
        }
    }

    /**
     * Owned by the deployer thread that has the turn; any thread reads {@code snapshot}.
     *
     * @param count numbers the copies of jars and the locations of bundles
     * @param held by bundle id
     * @param handled the files in {@code deploy/}, each as a deployer has last handled or written it
     * @param plainCopies the copies of plain plugins, each needed while its class loader is
     * @param stopped the bundles that the last update has replaced, and the next one uninstalls
     */
    public record Work(
            AtomicReference<Snapshot> snapshot,
            AtomicLong count,
            Map<Long, Holding> held,
            Map<Path, FileStamp> handled,
            Map<Path, WeakReference<PluginCode>> plainCopies,
            List<Bundle> stopped) {}

    /** The services that were obtained through a bundle's own context, to keep its components active. */
    public record Holding(BundleContext context, Set<ServiceReference<?>> services) {}

    /**
     * The services that the running version has bound.
     *
     * @param states what dispatchers and uses are told, by bundle id
     */
    public record Bound(
            Map<Role, ServingBundles> dispatchers,
            Set<BundleUse> uses,
            AtomicReference<Map<Long, ServingState>> states,
            AtomicReference<@Nullable Journal> journal) {}

    /**
     * What the file system says of a file, or of all files in a folder. Immutable.
     *
     * @param written the length and the time of the last write
     * @param status the inode, the time of the last change, the owner and the mode
     */
    public record FileStamp(String written, String status) {
        /** The stamp of a file that does not exist. */
        public static final FileStamp MISSING = new FileStamp("", "");

        public boolean isMissing() {
            return equals(MISSING);
        }
    }

    /**
     * What updates know.
     *
     * @param known the installed release, then the updates, oldest first; empty until they are read
     * @param progress what the update in progress does; empty if there is none
     */
    public record Releases(AtomicReference<List<Release>> known, AtomicReference<String> progress) {}

    /**
     * What is done once for each start of the node.
     *
     * @param settings those for checking jars, since their file may be edited afterwards
     * @param areTrialsEnded whether the journal has the end of the trials of the previous run
     */
    public record Start(AtomicReference<@Nullable AbstractConfig> settings, AtomicBoolean areTrialsEnded) {}

    /**
     * The plugins between two steps of the deployer. Immutable.
     *
     * @param isStarted whether plugins may be started
     * @param versions those of one name in their order of precedence
     */
    public record Snapshot(boolean isStarted, List<PluginVersion> versions, Unaccepted unaccepted) {
        static final Snapshot NONE = new Snapshot(false, List.of(), new Unaccepted(Map.of(), Map.of(), Set.of()));
    }

    /**
     * The files in {@code deploy/} that are not installed. Immutable.
     *
     * @param incomplete with the time at which each was last found so, by {@code Time.hiResClockMs}
     * @param sources the source files that wait for the compiler
     */
    public record Unaccepted(Map<Path, Refusal> refused, Map<Path, Long> incomplete, Set<Path> sources) {}

    /** Why and when a file was refused. Immutable. */
    public record Refusal(String reason, long sinceMs) {}

    /**
     * One version of a plugin, or a bundle of the distribution that a plugin can replace. Immutable.
     *
     * @param dropOrder greater for a jar that was deployed later
     * @param plainCode the class loader of a plugin that is no bundle of its own
     */
    public record PluginVersion(
            String name,
            String version,
            Path file,
            long dropOrder,
            Plugins.State state,
            String reason,
            long sinceMs,
            Requester requestedBy,
            String missingPackage,
            Plugins.Origin origin,
            @Nullable Bundle bundle,
            @Nullable PluginCode plainCode,
            Set<Mark> marks) {}

    /** What holds for a {@link PluginVersion}. */
    public enum Mark {
        /** It belongs to the distribution. */
        STOCK,
        /** Its jar was deleted. */
        FILE_GONE,
        /** Its jar was overwritten. */
        OVERWRITTEN,
        /** It has served before. */
        HAS_SERVED,
        /** Its jar was there when the node started. */
        PRESENT_AT_STARTUP,
        /** It has a place in the order of precedence of its name. */
        LISTED,
        /** It serves. */
        SERVING,
        /** It has started, and serves once it is ready. */
        CANDIDATE,
        /** It is stopped once its requests have ended. */
        DRAINING
    }
}
