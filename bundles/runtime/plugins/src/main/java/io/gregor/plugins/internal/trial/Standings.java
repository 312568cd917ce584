package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins.Origin;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.Standing;
import io.gregor.internal.rollout.Standing.Kind;
import io.gregor.plugins.internal.cfg.CfgFile;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/** Compares what serves with what a rollout has brought to this node. Owned by the deployer thread. */
final class Standings {
    private static final String BY_HAND =
            "somebody has changed it in deploy/; plugin:rollout gives all brokers the same again";
    private static final String RETURNED = "deploy/ has a version again that was taken away";

    /** In the place of the identity of a jar that has come with some release. */
    private static final String SHIPPED = "shipped";

    private final Deployment deployment;
    private final RolledOutPlugins rolledOut;

    /** The status asks every few seconds, so each version is read once. */
    private final Map<PluginBundle, Digests> read = new WeakHashMap<>();

    /** By digest, the {@link PluginFiles#identity} of what was rolled out. */
    private final Map<String, String> identities = new HashMap<>();

    private record Digests(String digest, String identity) {}

    Standings(Deployment deployment, RolledOutPlugins rolledOut) {
        this.deployment = deployment;
        this.rolledOut = rolledOut;
    }

    /** The {@link PluginFiles#digest} of a version, or a text that equals none. */
    String digest(PluginBundle version) {
        return digests(version).digest();
    }

    private Digests digests(PluginBundle version) {
        return read.computeIfAbsent(version, first -> {
            try {
                Path content = deployment.contentOf(version);
                return new Digests(PluginFiles.digest(content), PluginFiles.identity(content));
            } catch (IOException unreadable) {
                return new Digests("unknown", "unknown");
            }
        });
    }

    Standing of(LocalPlugins.Wanted wanted) throws IOException {
        return CfgFile.isName(wanted.subject()) ? ofCfg(wanted) : ofPlugin(wanted);
    }

    private Standing ofCfg(LocalPlugins.Wanted wanted) throws IOException {
        Path file = deployment.writer().file(wanted.subject());
        Standing other = deployment.hasReturned(file) && Files.exists(file)
                ? new Standing(Kind.RESTORED, "", RETURNED)
                : new Standing(Kind.CHANGED, "", BY_HAND);
        if (wanted.digest().equals(RolloutKind.REMOVAL)) {
            return Files.exists(file) ? other : new Standing(Kind.SAME, "", "");
        }
        Optional<Path> sent = rolledOut.find(wanted.subject(), wanted.digest());
        if (sent.isEmpty()) {
            return other;
        }
        SaltedCfg values = SaltedCfg.read(sent.get());
        if (!values.isIn(file)) {
            return Files.notExists(file) && isSetAside(wanted.subject(), values::isIn) ? Standing.REMOVED : other;
        }
        return deployment.reconfigurer().shown().stream()
                .filter(row -> row.file().equals(file) && row.state() == State.BROKEN)
                .findFirst()
                .map(row -> new Standing(Kind.FAILED, "", row.reason()))
                .orElse(new Standing(Kind.SAME, "", ""));
    }

    private Standing ofPlugin(LocalPlugins.Wanted wanted) throws IOException {
        PluginBundle serving = Optional.ofNullable(deployment.serving(wanted.subject()))
                .filter(one -> !one.isStock())
                .orElse(null);
        String version = serving == null ? "" : serving.version();
        boolean isRemoved = wanted.digest().equals(RolloutKind.REMOVAL);
        if (deployment.hasCandidate(wanted.subject())) {
            return new Standing(Kind.STARTING, version, "it is starting");
        }
        if (serving == null ? isRemoved : holds(serving, wanted)) {
            return serving != null && lacksConfiguration(serving)
                    ? new Standing(Kind.FAILED, version, serving.reason())
                    : new Standing(Kind.SAME, version, "");
        }
        if (serving != null && deployment.hasReturned(serving.file())) {
            return new Standing(Kind.RESTORED, version, RETURNED);
        }
        Optional<String> failure = failure(wanted, serving);
        if (failure.isPresent()) {
            return new Standing(Kind.FAILED, version, failure.get());
        }
        return serving == null && wasRemoved(wanted) ? Standing.REMOVED : new Standing(Kind.CHANGED, version, BY_HAND);
    }

    private boolean wasRemoved(LocalPlugins.Wanted wanted) throws IOException {
        Optional<Path> sent = rolledOut.find(wanted.subject(), wanted.digest());
        return sent.isPresent()
                && isSetAside(
                        DeployFolder.copyName(sent.get()),
                        file -> PluginFiles.digest(file).equals(wanted.digest()));
    }

    private interface FileTest {
        boolean holdsFor(Path file) throws IOException;
    }

    private boolean isSetAside(String name, FileTest hasContent) throws IOException {
        for (Path removed : PluginFolder.removedCopies(deployment.writer().file(name))) {
            if (hasContent.holdsFor(removed)) {
                return true;
            }
        }
        return false;
    }

    private boolean lacksConfiguration(PluginBundle serving) {
        Bundle bundle = serving.bundle();
        return serving.state() == State.WAITING
                && bundle != null
                && !deployment.parts().readinessCheck().unconfigured(bundle).isEmpty();
    }

    /** Why the wanted version does not serve although it is the latest here. A file that is refused is listed under its own name. */
    private Optional<String> failure(LocalPlugins.Wanted wanted, @Nullable PluginBundle serving) throws IOException {
        for (PluginBundle one : deployment.shown()) {
            boolean isLatest = one.name().equals(wanted.subject())
                    ? serving == null || one.dropOrder() >= serving.dropOrder()
                    : one.version().isEmpty();
            if (isLatest && (one.state() == State.BROKEN || one.state() == State.WAITING) && holds(one, wanted)) {
                return Optional.of(one.reason());
            }
        }
        return Optional.empty();
    }

    /** A source file is compiled again for each release, and a shipped plugin follows the release. */
    private boolean holds(PluginBundle version, LocalPlugins.Wanted wanted) throws IOException {
        if (digest(version).equals(wanted.digest())) {
            return true;
        }
        if (!identities.containsKey(wanted.digest())) {
            Optional<Path> sent = rolledOut.find(wanted.subject(), wanted.digest());
            identities.put(
                    wanted.digest(),
                    sent.isEmpty()
                            ? ""
                            : deployment.parts().shipped().isKnown(sent.get())
                                    ? SHIPPED
                                    : PluginFiles.identity(sent.get()));
        }
        return (version.origin() == Origin.RUNNING_RELEASE
                        ? SHIPPED
                        : digests(version).identity())
                .equals(identities.get(wanted.digest()));
    }
}
