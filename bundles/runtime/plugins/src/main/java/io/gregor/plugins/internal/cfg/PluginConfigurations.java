package io.gregor.plugins.internal.cfg;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.resident.plugins.PluginsState.FileStamp;
import io.gregor.plugins.internal.cfg.LastGoodValues.Kept;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.text.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.AbstractConfig;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows which values each plugin has, should have, and has refused. Owned by the deployer thread, except for
 * {@link #given(Bundle)}.
 */
public final class PluginConfigurations {
    private static final Logger LOGGER = LoggerFactory.getLogger(PluginConfigurations.class);

    private final CfgFolder folder;
    private final LastGoodValues lastGood;
    private final TargetedConfigurations entries;
    private final CfgSecrets secrets;
    private final BooleanSupplier isSigned;
    private final Supplier<@Nullable AbstractConfig> nodeFile;

    /** The values of {@link #given} with their references resolved, so that texts can hide the secrets, and a new secret is noticed. */
    private final Map<Bundle, List<Map<String, String>>> resolved = new WeakHashMap<>();

    /** The stamp of a bundle's files when the bundle's secrets were last compared. */
    private final Map<Bundle, String> compared = new WeakHashMap<>();

    private final Set<Bundle> withOldSecrets = Collections.newSetFromMap(new WeakHashMap<>());
    private final Map<Bundle, CfgValues> given = new ConcurrentHashMap<>();
    private final Map<Bundle, List<Recipient>> components = new WeakHashMap<>();

    /** The PIDs of managed services by plugin, for a next version that has not registered them yet. */
    private final Map<String, Set<String>> managed = new HashMap<>();

    /** The values that a rollout tries in the place of those of the files, by PID. Empty ones stand for a deleted file. */
    private Map<String, Optional<Map<String, String>>> tried = Map.of();

    /** The first supplier tells whether plugins need a signature, and the second has the node's config providers. */
    public PluginConfigurations(
            BundleContext context,
            Path home,
            JarIntake intake,
            CfgSecrets secrets,
            BooleanSupplier isSigned,
            Supplier<@Nullable AbstractConfig> nodeFile) {
        this.nodeFile = nodeFile;
        this.isSigned = isSigned;
        this.secrets = secrets;
        folder = new CfgFolder(DeployFolder.of(home).folder(), intake);
        lastGood = new LastGoodValues(home.resolve("configured"));
        entries = new TargetedConfigurations(context);
    }

    /** Reads the disk. The plugins that a previous deployer has started run with their last good values. */
    public void restore(List<PluginBundle> plugins) {
        lastGood.load();
        folder.readNew();
        for (PluginBundle plugin : plugins) {
            Bundle bundle = plugin.bundle();
            if (bundle != null && lastGood.plugins().contains(plugin.name())) {
                given.put(bundle, lastGood.of(plugin.name()).values());
            }
        }
        publishSecrets();
    }

    public CfgSecrets secrets() {
        return secrets;
    }

    /** Lets any thread ask later which files have changed since now. */
    public Supplier<List<Path>> unread() {
        return folder.unread();
    }

    CfgFolder folder() {
        return folder;
    }

    /** The values that a bundle has got. Any thread. */
    public CfgValues given(Bundle bundle) {
        return given.getOrDefault(bundle, CfgValues.NONE);
    }

    /** The values that an installed version has got. */
    public CfgValues given(PluginBundle plugin) {
        return given(Objects.requireNonNull(plugin.bundle()));
    }

    /** The values that a version can get. */
    public CfgChoice choice(PluginBundle plugin) {
        return CfgChoice.of(
                recipients(plugin), folder.byPid(), lastGood.of(plugin.name()).values(), isSigned.getAsBoolean());
    }

    /** By file, a secret text that differs if its values do. */
    public Map<Path, String> fingerprints() {
        return folder.byPid().entrySet().stream()
                .collect(Collectors.toMap(
                        one -> folder.file(one.getKey()),
                        one -> Fingerprint.of(
                                one.getKey() + new TreeMap<>(one.getValue().values()))));
    }

    /** Reads a {@code .cfg} file that the node itself has written or renamed, without waiting for it to come to rest. */
    public void readNow(Path file) {
        folder.readNow(CfgFile.pid(file));
    }

    /** Sets the values that a rollout tries, by PID; an empty map ends the trial. No plugin gets them by this call. */
    public void tryOut(Map<String, Optional<Map<String, String>>> values) {
        tried = Map.copyOf(values);
    }

    boolean isOnTrial(String pid) {
        return tried.containsKey(pid);
    }

    /** Whether a rollout tries values that this plugin reads. */
    public boolean isOnTrial(@Nullable PluginBundle plugin) {
        return !tried.isEmpty()
                && plugin != null
                && choice(plugin).pids().stream().anyMatch(tried::containsKey);
    }

    /** The values that an installed version gets during the trial. */
    public CfgValues triedValues(PluginBundle plugin) throws RefusedChangeException {
        Map<String, CfgFolder.Content> files = new TreeMap<>(folder.byPid());
        tried.forEach((pid, values) -> values.ifPresentOrElse(
                some -> files.put(pid, new CfgFolder.Content(FileStamp.MISSING, 0, some, null)),
                () -> files.remove(pid)));
        CfgChoice choice = CfgChoice.of(
                recipients(plugin), files, lastGood.of(plugin.name()).values(), isSigned.getAsBoolean());
        for (Map.Entry<String, String> refusal : choice.refusals().entrySet()) {
            if (isOnTrial(refusal.getKey())) {
                throw new RefusedChangeException(
                        "plugin=" + plugin.name() + " refuses file=" + refusal.getKey() + CfgFile.ENDING,
                        refusal.getValue());
            }
        }
        return choice.wanted();
    }

    /** Gregor's own bundles and plugins have none, also where an operator has built and deployed them. */
    private List<Recipient> recipients(PluginBundle plugin) {
        Bundle bundle = plugin.bundle();
        if (bundle == null
                || bundle.getState() == Bundle.UNINSTALLED
                || plugin.isStock()
                || plugin.origin() != Plugins.Origin.UNRELATED
                || bundle.getHeaders("").get("Gregor-Update") != null) {
            return List.of();
        }
        List<Recipient> all = new ArrayList<>(components.computeIfAbsent(bundle, Recipient::components));
        Set<String> pids = managed.computeIfAbsent(plugin.name(), first -> new TreeSet<>());
        pids.addAll(Recipient.managedPids(bundle));
        pids.addAll(lastGood.of(plugin.name()).managed());
        pids.forEach(pid -> all.add(Recipient.managed(pid)));
        return List.copyOf(all);
    }

    /** Whether a plugin's files have been saved since the last call, and their references now give other secrets. */
    public boolean takeNewSecrets(PluginBundle plugin) {
        Bundle bundle = Objects.requireNonNull(plugin.bundle());
        String stamp = folder.stamp(choice(plugin).pids());
        String before = compared.put(bundle, stamp);
        if (before == null || before.equals(stamp) || hasSameSecrets(bundle)) {
            return false;
        }
        withOldSecrets.add(bundle);
        return true;
    }

    private boolean hasSameSecrets(Bundle bundle) {
        CfgValues values = given(bundle);
        try {
            return List.copyOf(resolve(values).values())
                    .equals(resolved.getOrDefault(bundle, List.copyOf(new TreeMap<>(values.byPid()).values())));
        } catch (RefusedChangeException reportedWhenApplied) {
            return false;
        }
    }

    private Map<String, Map<String, String>> resolve(CfgValues values) throws RefusedChangeException {
        Map<String, Map<String, String>> byPid = new TreeMap<>();
        for (Map.Entry<String, Map<String, String>> one : values.byPid().entrySet()) {
            byPid.put(one.getKey(), new CfgReferences(nodeFile.get()).resolve(one.getKey(), one.getValue()));
        }
        return byPid;
    }

    /** Puts the values into Configuration Admin, for a version that is about to start. */
    void give(PluginBundle plugin, CfgValues values) throws RefusedChangeException {
        if (!withOldSecrets.remove(plugin.bundle()) && values.equals(given(plugin))) {
            return;
        }
        List<Recipient> recipients = recipients(plugin);
        Map<String, Map<String, Object>> byPid = new TreeMap<>();
        // Declarative Services stops looking at the first PID of a component that has no entry.
        CfgChoice.pids(recipients.stream()
                        .filter(one ->
                                !Collections.disjoint(one.pids(), values.byPid().keySet())))
                .forEach(pid -> byPid.put(pid, Map.of()));
        CfgChoice.pids(recipients.stream().filter(Recipient::isRequired)).forEach(byPid::remove);
        Map<String, Map<String, String>> files = resolve(values);
        for (Map.Entry<String, Map<String, String>> one : files.entrySet()) {
            byPid.put(
                    one.getKey(),
                    new SteeringKeys(one.getKey(), recipients).properties(one.getValue(), isSigned.getAsBoolean()));
        }
        Bundle bundle = Objects.requireNonNull(plugin.bundle());
        given.put(bundle, values);
        resolved.put(bundle, List.copyOf(files.values()));
        publishSecrets();
        try {
            entries.put(bundle, byPid);
        } catch (IOException fault) {
            throw new RefusedChangeException(
                    "its configuration cannot be stored: " + fault, "check the disk of the home");
        }
    }

    /** Whether a version has the values that are kept for the next start. */
    public boolean isKept(PluginBundle plugin) {
        return given(plugin).equals(lastGood.of(plugin.name()).values());
    }

    /** Keeps the values of a version that serves. Returns the names of the files whose values are new. */
    public List<String> keep(PluginBundle plugin) {
        CfgValues before = lastGood.of(plugin.name()).values();
        store(plugin, given(plugin), "", "");
        return given(plugin).differences(before).stream()
                .map(pid -> pid + CfgFile.ENDING)
                .toList();
    }

    /** Notes that a plugin does not work with its files as they are now. */
    public void refuse(PluginBundle plugin, String reason) {
        store(
                plugin,
                lastGood.of(plugin.name()).values(),
                folder.stamp(choice(plugin).pids()),
                reason);
    }

    private void store(PluginBundle plugin, CfgValues values, String refused, String reason) {
        Set<String> pids = new TreeSet<>(managed.getOrDefault(plugin.name(), Set.of()));
        pids.retainAll(values.byPid().keySet());
        lastGood.put(plugin.name(), new Kept(values, pids, refused, reason));
    }

    /** Why a plugin has not worked with its files as they are now. */
    public Optional<String> refusal(PluginBundle plugin) {
        return Optional.of(lastGood.of(plugin.name()))
                .filter(kept ->
                        kept.refused().equals(folder.stamp(choice(plugin).pids())))
                .map(Kept::reason);
    }

    /** Forgets the values of the plugins that are gone. */
    public void forgetAllBut(List<PluginBundle> plugins) {
        Set<String> names = plugins.stream().map(PluginBundle::name).collect(Collectors.toSet());
        managed.keySet().retainAll(names);
        lastGood.plugins().stream()
                .filter(name -> !names.contains(name))
                .forEach(name -> lastGood.put(name, Kept.NOTHING));
        if (given.keySet().removeIf(bundle -> bundle.getState() == Bundle.UNINSTALLED)) {
            try {
                entries.tidy(CfgChoice.pids(plugins.stream().flatMap(this::unconfigured)));
            } catch (IOException fault) {
                LOGGER.warn("the values of a removed plugin stay until the next start: reason={}", fault.toString());
            }
            publishSecrets();
        }
    }

    private Stream<Recipient> unconfigured(PluginBundle plugin) {
        return recipients(plugin).stream()
                .filter(one -> !given(plugin).byPid().keySet().containsAll(one.pids()));
    }

    private void publishSecrets() {
        resolved.keySet().retainAll(given.keySet());
        secrets.replace(Stream.concat(
                        given.values().stream().flatMap(values -> values.byPid().values().stream()),
                        resolved.values().stream().flatMap(List::stream))
                .distinct()
                .toList());
    }
}
