package io.gregor.plugins.internal.switching;

import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Plugins.Origin;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.resident.plugins.PluginsState.Mark;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.internal.resident.plugins.PluginsState.PluginVersion;
import io.gregor.plugins.internal.code.BundleCode;
import io.gregor.plugins.internal.jar.BundleManifest;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.properties.DeployFolder;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/** One version of a plugin, or a bundle of the distribution that a plugin can replace. Owned by the deployer thread. */
public final class PluginBundle {
    private final String name;
    private String version;
    private Origin origin = Origin.UNRELATED;
    private final Path file;
    private final long dropOrder;
    private boolean isStock;
    private State state;
    private String reason = "";
    private long sinceMs;
    private @Nullable Bundle bundle;
    private @Nullable PluginCode code;
    private boolean isFileGone;
    private boolean isOverwritten;
    private List<List<Figure>> trial = List.of();
    private StepTimes times = new StepTimes(0);
    private long deadlineNs;
    private Requester requestedBy = Requester.DEPLOY;
    private String missingPackage = "";
    private boolean hasServed;
    private boolean isPresentAtStartup;

    private PluginBundle(String name, String version, Path file, boolean isStock, long dropOrder, State state) {
        this.name = name;
        this.version = version;
        this.file = file;
        this.isStock = isStock;
        this.dropOrder = dropOrder;
        this.state = state;
    }

    /** A jar, not installed yet. */
    public static PluginBundle ofJar(BundleManifest manifest, Path file, long dropOrder, long nowMs) {
        PluginBundle made = new PluginBundle(
                manifest.symbolicName(), manifest.version().toString(), file, false, dropOrder, State.BEHIND);
        made.sinceMs = nowMs;
        return made;
    }

    /** A file that was refused before installation. */
    public static PluginBundle refused(Path file, String reason, long nowMs) {
        return ofFile(file, State.BROKEN, reason, nowMs);
    }

    /** A file without a bundle. Only a source file tells its plugin's name, so any other is listed under its file name. */
    public static PluginBundle ofFile(Path file, State state, String reason, long nowMs) {
        String name = DeployFolder.isSource(file) ? DeployFolder.className(file) : String.valueOf(file.getFileName());
        PluginBundle made = new PluginBundle(name, "", file, false, nowMs, state);
        made.become(state, reason, nowMs);
        return made;
    }

    /** A bundle of the distribution, initially live. */
    public static PluginBundle ofStock(Bundle bundle) {
        PluginBundle made = new PluginBundle(
                bundle.getSymbolicName(),
                bundle.getVersion().toString(),
                Path.of(String.valueOf(bundle.getLocation())),
                true,
                Long.MIN_VALUE,
                State.LIVE);
        made.bundle = bundle;
        made.hasServed = true;
        return made;
    }

    /** A library that is installed only for the plugins that import from it. */
    public static PluginBundle ofRetained(Bundle bundle) {
        String location = bundle.getLocation();
        Path file = Path.of(location.substring(BundleInstaller.LOCATION.length(), location.lastIndexOf('#')));
        PluginBundle made = new PluginBundle(
                bundle.getSymbolicName(), bundle.getVersion().toString(), file, false, 0, State.LEAVING);
        made.sinceMs = bundle.getLastModified();
        made.installed(bundle);
        return made;
    }

    /** A version that a previous deployer has left. */
    public static PluginBundle of(PluginVersion left, long nowNs) {
        Set<Mark> marks = left.marks();
        PluginBundle made = new PluginBundle(
                left.name(), left.version(), left.file(), marks.contains(Mark.STOCK), left.dropOrder(), left.state());
        made.reason = left.reason();
        made.sinceMs = left.sinceMs();
        made.requestedBy = left.requestedBy();
        made.missingPackage = left.missingPackage();
        made.origin = left.origin();
        made.isFileGone = marks.contains(Mark.FILE_GONE);
        made.isOverwritten = marks.contains(Mark.OVERWRITTEN);
        made.hasServed = marks.contains(Mark.HAS_SERVED);
        made.isPresentAtStartup = marks.contains(Mark.PRESENT_AT_STARTUP);
        made.times = new StepTimes(nowNs);
        if (made.isStock || left.plainCode() != null) {
            made.installed(left.bundle(), left.plainCode());
        } else {
            made.installed(left.bundle());
        }
        return made;
    }

    /** For the next deployer, with the places that this version has. */
    public PluginVersion snapshot(Set<Mark> places) {
        Set<Mark> marks = EnumSet.copyOf(places);
        Map.of(
                        Mark.STOCK,
                        isStock,
                        Mark.FILE_GONE,
                        isFileGone,
                        Mark.OVERWRITTEN,
                        isOverwritten,
                        Mark.HAS_SERVED,
                        hasServed,
                        Mark.PRESENT_AT_STARTUP,
                        isPresentAtStartup)
                .forEach((mark, holds) -> {
                    if (holds) {
                        marks.add(mark);
                    }
                });
        PluginCode plainCode = code instanceof ClassLoader ? code : null;
        return new PluginVersion(
                name,
                version,
                file,
                dropOrder,
                state,
                reason,
                sinceMs,
                requestedBy,
                missingPackage,
                origin,
                bundle,
                plainCode,
                marks);
    }

    /** The same installed bundle under the file in {@code deploy/} to which its jar was copied after a trial. */
    public PluginBundle keptAs(Path place, long order) {
        PluginBundle made = new PluginBundle(name, version, place, false, order, state);
        made.sinceMs = sinceMs;
        made.requestedBy = requestedBy;
        made.code = code;
        made.origin = origin;
        made.bundle = bundle;
        return made;
    }

    /** Its symbolic name. */
    public String name() {
        return name;
    }

    public String version() {
        return version;
    }

    public Origin origin() {
        return origin;
    }

    /** Notes what is installed for its file, which for a shipped plugin depends on the release. */
    void loadedFrom(JarIntake.CheckedJar taken) {
        version = taken.manifest().version().toString();
        origin = taken.origin();
    }

    /** Has a shipped plugin tried again from its own file, after the release's copy has failed. */
    public void fallBack(long nowMs) {
        origin = Origin.OTHER_RELEASE;
        become(State.BEHIND, "", nowMs);
    }

    /** Its jar, folder or source file. A shipped plugin may be installed from the release's copy instead. */
    public Path file() {
        return file;
    }

    /** Whether its jar was present at startup. */
    public boolean isPresentAtStartup() {
        return isPresentAtStartup;
    }

    public void markPresentAtStartup() {
        isPresentAtStartup = true;
    }

    /** Whether it belongs to the distribution. */
    public boolean isStock() {
        return isStock;
    }

    /** After an update, or after one that failed: when it stops, it is uninstalled like a plugin. */
    public void leaveDistribution() {
        isStock = false;
    }

    /** Orders jars by the time of their deployment; greater is later. */
    public long dropOrder() {
        return dropOrder;
    }

    public State state() {
        return state;
    }

    public String reason() {
        return reason;
    }

    /** The package whose absence made it broken; otherwise empty. */
    public String missingPackage() {
        return missingPackage;
    }

    /** Marks it as broken. */
    public void broken(RefusedChangeException why, long nowMs) {
        become(State.BROKEN, why.line(), nowMs);
        missingPackage = why.missingPackage();
    }

    public long sinceMs() {
        return sinceMs;
    }

    /** Changes the state. The reason may be empty. */
    public void become(State next, String why, long nowMs) {
        if (next != state || sinceMs == 0) {
            sinceMs = nowMs;
        }
        state = next;
        reason = why;
    }

    /** The framework's bundle while it is installed. */
    public @Nullable Bundle bundle() {
        return bundle;
    }

    void installed(@Nullable Bundle made) {
        installed(made, made == null ? null : new BundleCode(made));
    }

    void installed(@Nullable Bundle made, @Nullable PluginCode classes) {
        bundle = made;
        code = classes;
    }

    /** Its classes while it is installed; null for a bundle of the distribution. */
    public @Nullable PluginCode code() {
        return code;
    }

    /** Whether its jar was deleted, so that it cannot serve again. */
    public boolean isFileGone() {
        return isFileGone;
    }

    public void fileGone() {
        isFileGone = true;
    }

    /** Whether its jar was overwritten. It serves until the new version is ready. */
    public boolean isOverwritten() {
        return isOverwritten;
    }

    public void overwritten() {
        isOverwritten = true;
    }

    /** Whether it has served before. */
    public boolean hasServed() {
        return hasServed;
    }

    public void served() {
        hasServed = true;
    }

    /** The duration of each deployment step. */
    public StepTimes times() {
        return times;
    }

    public void times(StepTimes begun) {
        times = begun;
    }

    /** Milliseconds since its jar was deployed; 0 if it has served before. */
    public long sinceDropMs(long nowMs) {
        return hasServed ? 0 : nowMs - TimeUnit.NANOSECONDS.toMillis(dropOrder);
    }

    /** The time by which it must be ready after its start; 0 until the deadline is set. */
    long deadlineNs() {
        return deadlineNs;
    }

    void deadlineNs(long until) {
        deadlineNs = until;
    }

    /** Who has asked for the current change. */
    public Requester requestedBy() {
        return requestedBy;
    }

    public void requestedBy(Requester requester) {
        requestedBy = requester;
    }

    /** During a trial, its terms and metrics by line. */
    public List<List<Figure>> trial() {
        return trial;
    }

    public void trial(List<List<Figure>> lines) {
        trial = List.copyOf(lines);
    }

    /** The bundle id; -1 while it is not installed. */
    public long bundleId() {
        Bundle installed = bundle;
        return installed == null ? -1 : installed.getBundleId();
    }

    /** Name and version, for log lines. */
    @Override
    public String toString() {
        return version.isEmpty() ? name : name + " " + version;
    }
}
