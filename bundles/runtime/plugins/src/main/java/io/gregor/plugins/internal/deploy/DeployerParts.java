package io.gregor.plugins.internal.deploy;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.plugins.internal.cfg.CfgSecrets;
import io.gregor.plugins.internal.cfg.ConfiguredStart;
import io.gregor.plugins.internal.cfg.PluginConfigurations;
import io.gregor.plugins.internal.cfg.RedactingRuntime;
import io.gregor.plugins.internal.jar.CompiledSources;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.ShippedJars;
import io.gregor.plugins.internal.jar.SignatureRule;
import io.gregor.plugins.internal.switching.ActivatedServices;
import io.gregor.plugins.internal.switching.BundleInstaller;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.switching.PluginCalls;
import io.gregor.plugins.internal.switching.ReadinessCheck;
import io.gregor.plugins.internal.switching.ReplacedPluginDrainer;
import io.gregor.plugins.internal.switching.RoleServingStates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

/** The collaborators that deployments and trials share on the deployer thread. Immutable. */
public record DeployerParts(
        Time time,
        PluginCalls calls,
        JarIntake intake,
        ShippedJars shipped,
        BundleInstaller installer,
        ReadinessCheck readinessCheck,
        HandlerOverrideCheck overrideCheck,
        RoleServingStates servingStates,
        ReplacedPluginDrainer drainer,
        ConfiguredStart starts,
        BundleSwitch bundleSwitch,
        ClassSwitch classSwitch,
        UncalledFilters uncalledFilters,
        IdlePlugins idlePlugins,
        DeployReport report,
        PluginsState state) {
    /**
     * Creates the parts for a node.
     *
     * @param copies where jars are copied to
     * @param swapTimeoutMs how long a replaced bundle may drain before its in-flight requests are completed early
     * @param config the configuration in effect; null until it is read
     */
    public static DeployerParts of(
            Time time,
            Handover handover,
            ServiceComponentRuntime runtime,
            Path home,
            Path copies,
            LongSupplier swapTimeoutMs,
            Supplier<@Nullable NodeConfig> config,
            PluginsState state) {
        BundleContext context = handover.lasting();
        PluginCalls calls = new PluginCalls(PluginCalls.LIMIT);
        ActivatedServices activated = new ActivatedServices(calls, state.work().held());
        CfgSecrets secrets = new CfgSecrets();
        ReadinessCheck readinessCheck = new ReadinessCheck(new RedactingRuntime(runtime, secrets), activated);
        BundleInstaller installer = new BundleInstaller(handover, calls, state);
        RoleServingStates servingStates = new RoleServingStates(state.bound());
        ReplacedPluginDrainer drainer =
                new ReplacedPluginDrainer(servingStates, activated, installer, time, swapTimeoutMs);
        CompiledSources sources = new CompiledSources(
                home, copies.resolve("compiler"), state.releases().known(), time);
        JarIntake intake = new JarIntake(copies, state.work().count(), sources);
        ClassSwitch classSwitch = new ClassSwitch(config);
        BooleanSupplier isSigned =
                () -> SignatureRule.isRequired(state.start().settings().get());
        ConfiguredStart starts = new ConfiguredStart(
                new PluginConfigurations(
                        context, home, intake, secrets, isSigned, state.start().settings()::get),
                installer,
                readinessCheck);
        return new DeployerParts(
                time,
                calls,
                intake,
                new ShippedJars(home, intake, state.releases().known()),
                installer,
                readinessCheck,
                new HandlerOverrideCheck(context, readinessCheck),
                servingStates,
                drainer,
                starts,
                new BundleSwitch(starts, readinessCheck, servingStates, drainer, time),
                classSwitch,
                new UncalledFilters(servingStates, config),
                new IdlePlugins(context, readinessCheck, classSwitch),
                new DeployReport(state.bound().journal(), new ListingLag(Duration.ofSeconds(1))),
                state);
    }
}
