package io.gregor.shell.internal.state;

import io.gregor.api.shell.StateStep;
import io.gregor.api.shell.StateValue;
import io.gregor.internal.plugin.Plugins;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shell.internal.shipped.ShippedPlugin;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The plugins that serve on the brokers. Immutable.
 *
 * @param file the path of the user's file on this node, from which those of plugins begin
 */
record PluginsSection(Survey survey, List<ShippedPlugin> shipped, Plugins plugins, Path file) implements Section {
    private static final String FILE = "file";
    private static final String DIGEST = "digest";
    private static final String SHA_256 = "sha256:";

    /** The digest of a plugin that follows the release. */
    private static final String OF_RELEASE = "";

    @Override
    public String name() {
        return "plugins";
    }

    @Override
    public Optional<AclOperation> right() {
        return Optional.of(AclOperation.DESCRIBE);
    }

    private Optional<ShippedPlugin> shipped(String name) {
        return shipped.stream()
                .filter(one -> one.name().equals(name) || one.symbolicName().equals(name))
                .findFirst();
    }

    @Override
    public Object export(Consumer<String> notes) {
        Map<String, Object> all = new TreeMap<>();
        for (String name : survey.pluginNames()) {
            String digest = survey.usualDigest(name);
            if (!survey.isEverywhere(name, digest)) {
                notes.accept(
                        "plugin=" + name + " differs between the brokers, and stands here as most of them have it");
            }
            if (digest.equals(OF_RELEASE)) {
                all.put(shipped(name).map(ShippedPlugin::name).orElse(name), Map.of());
            } else {
                all.put(name, Map.of(DIGEST, SHA_256 + digest));
            }
        }
        survey.silentBrokers().forEach(line -> notes.accept("plugins are not known of " + line));
        return all;
    }

    @Override
    public void compare(FileValue typed, Plan plan) {
        survey.silentBrokers().forEach(line -> plan.note("plugins are not compared on " + line));
        Map<String, FileValue> wanted = new HashMap<>();
        typed.children().forEach((key, value) -> {
            String name = shipped(key).map(ShippedPlugin::symbolicName).orElse(key);
            FileValue earlier = wanted.put(name, value.only(List.of(FILE, DIGEST)));
            if (earlier != null) {
                throw value.repeats(earlier);
            }
            bringing(name, value, plan).ifPresent(command -> {
                plan.add(new Step(Stage.PLUGINS, plan.passing(command, "--skip"), value)
                        .tentativeIf(command.command().equals("plugin:rollout") && hasOtherJar(typed, value)));
                plan.arriving().add(name);
            });
        });
        for (String name : survey.pluginNames()) {
            if (plan.prunes() && !wanted.containsKey(name)) {
                StateStep command = shipped(name)
                        .filter(one -> survey.usualDigest(name).equals(OF_RELEASE))
                        .map(one -> StateStep.of("plugin:disable", one.name()))
                        .orElse(StateStep.of("plugin:remove", name))
                        .with("--cluster", true)
                        .losing("whatever plugin=" + name + " guards is no longer guarded by it");
                plan.add(new Step(Stage.PLUGIN_REMOVALS, plan.passing(command, "--skip"), typed)
                        .tentativeIf(!plan.needed().contains(name)));
                plan.leaving().add(name);
            }
        }
    }

    /** Whether another plugin of the file may be a library that this one imports. A source file exports nothing. */
    private static boolean hasOtherJar(FileValue all, FileValue one) {
        return all.children().values().stream()
                .anyMatch(other -> !other.key().equals(one.key())
                        && !other.isEmpty()
                        && other.get(FILE)
                                .filter(path -> path.text().endsWith(".java"))
                                .isEmpty());
    }

    /** Returns the command that gives all brokers the wanted version; empty if they have it, or if nothing can. */
    private Optional<StateStep> bringing(String name, FileValue wanted, Plan plan) {
        Optional<ShippedPlugin> ofRelease = shipped(name).filter(one -> wanted.isEmpty());
        if (wanted.isEmpty() && ofRelease.isEmpty() && !survey.pluginNames().contains(name)) {
            List<String> names = Stream.concat(shipped.stream().map(ShippedPlugin::name), survey.pluginNames().stream())
                    .toList();
            throw wanted.nearest(names).isPresent()
                    ? wanted.unknown(names)
                    : wanted.wrong("it does not come with Gregor, and no broker has it; add file: PATH");
        }
        String digest = ofRelease.isPresent() ? OF_RELEASE : digest(name, wanted);
        if (survey.isEverywhere(name, digest)) {
            return Optional.empty();
        }
        if (ofRelease.isPresent()) {
            return Optional.of(
                    StateStep.of("plugin:enable", ofRelease.get().name()).with("--cluster", true));
        }
        Optional<String> source = wanted.get(FILE)
                .map(path -> requireNamed(name, path))
                .or(() -> Optional.of(name).filter(live -> survey.isHere(name, digest)))
                .or(() -> plugins.replaced(name, digest).join().map(Path::toString));
        if (source.isEmpty()) {
            plan.cannotApply(wanted, "this node has no copy of that version; add file: PATH");
        }
        return source.map(path -> plan.passing(
                StateStep.of("plugin:rollout", path).with("--allow-idle", true),
                "--for",
                "--max-errors",
                "--max-latency"));
    }

    private String digest(String name, FileValue wanted) {
        Optional<String> stated = wanted.get(DIGEST).map(value -> {
            if (!value.text().matches(SHA_256 + "\\p{XDigit}{64}")) {
                throw value.wrong("it must be " + SHA_256 + " and 64 hexadecimal digits");
            }
            return value.text().substring(SHA_256.length()).toLowerCase(Locale.ROOT);
        });
        Optional<String> ofFile = wanted.get(FILE).map(path -> path.file()
                .orElseThrow(() -> path.wrong("its digest has not arrived; gregor shell sends it")));
        if (stated.isPresent() && ofFile.isPresent() && !stated.equals(ofFile)) {
            throw wanted.child(DIGEST)
                    .wrong("the plugin's file has " + SHA_256 + ofFile.get() + "; correct one of the two");
        }
        return ofFile.or(() -> stated).orElseGet(() -> survey.usualDigest(name));
    }

    /** Returns the path for the command. A source file's name is that of its plugin. */
    private String requireNamed(String name, StateValue typed) {
        Path path = file.resolveSibling(typed.text()).normalize();
        if (typed.text().endsWith(".java") && !DeployFolder.className(path).equals(name)) {
            throw typed.wrong("it holds plugin=" + DeployFolder.className(path) + "; use that name as its key");
        }
        return path.isAbsolute() ? path.toString() : "./" + path;
    }
}
