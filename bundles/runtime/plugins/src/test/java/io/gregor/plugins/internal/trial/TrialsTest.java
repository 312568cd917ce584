package io.gregor.plugins.internal.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Plugins.Figure;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.BundleManifest;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.testing.Fake;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.Version;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.service.component.runtime.ServiceComponentRuntime;

class TrialsTest {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    @TempDir
    Path home;

    private long wallMs = 1_000 * HOUR_MS;
    private long elapsedMs;
    private int bundleState = Bundle.ACTIVE;

    @Test
    void trialIsJudgedAfterTheWallClockStepsBack() throws Exception {
        Trials trials = trials();
        Trial trial = begin(trials);
        trials.poll();
        wallMs -= HOUR_MS;
        elapsedMs += Trials.SAMPLE_MS;
        bundleState = Bundle.RESOLVED;

        trials.poll();

        assertThat(trial.fault()).isEqualTo("its bundle has stopped by itself");
    }

    @Test
    void trialDoesNotAgeWhenTheWallClockStepsForward() throws Exception {
        Trials trials = trials();
        Trial trial = begin(trials);
        wallMs += HOUR_MS;
        elapsedMs += Trials.SAMPLE_MS;

        trials.poll();

        assertThat(trial.plugin().trial().get(1)).contains(Figure.of("sinceSeconds", 1L));
    }

    @Test
    void figuresHaveTheirStableNamesAndTheirText() throws Exception {
        List<List<Figure>> lines = begin(trials()).plugin().trial();

        assertThat(lines.stream().map(Figure::line))
                .containsExactly(
                        "share=100% maxErrors=1% maxLatency=2x begunBy=operator",
                        "sinceSeconds=0 end=with its rollout",
                        "requests=0 errors=0 failures=0 meanMs=0.00 formerRequests=0 expectedErrorPercent=0.00"
                                + " expectedMeanMs=0.00");
        assertThat(lines.get(0).stream().map(figure -> figure.name() + ":" + figure.value()))
                .containsExactly("sharePercent:100", "maxErrorsPercent:1", "maxLatencyFactor:2", "begunBy:operator");
    }

    @Test
    void trialIsTakenOutWhenItsDeployerStops() throws Exception {
        Trials trials = trials();
        Trial trial = begin(trials);

        trials.endAll("the bundle was stopped");

        assertThat(trial.fault()).isEqualTo("the bundle was stopped");
        assertThat(trial.plugin().state()).isEqualTo(Plugins.State.LEAVING);
        assertThat(trials.shown()).isEmpty();
    }

    private Trial begin(Trials trials) throws Exception {
        JarIntake.CheckedJar taken = new JarIntake.CheckedJar(
                Files.createFile(home.resolve("copy.jar")),
                new BundleManifest("com.example", new Version(1, 0, 0), Set.of(), false),
                0);
        return trials.start(trials.install(
                home.resolve("example.jar"),
                taken,
                new Plugins.Terms(100, Duration.ZERO, 1, 2),
                TrialRules.OF_ROLLOUT,
                Requester.inShell("operator")));
    }

    private Trials trials() {
        BundleContext context = context();
        ServiceComponentRuntime runtime =
                Fake.of(ServiceComponentRuntime.class, Map.of("getComponentDescriptionDTOs", List.of()));
        DeployerParts parts = DeployerParts.of(
                time(),
                new Handover(() -> false, context),
                runtime,
                home,
                home,
                () -> 0,
                () -> null,
                PluginsState.empty());
        Deployment deployment = new Deployment(context, home.resolve("deploy"), parts, () -> true);
        deployment.start();
        return new Trials(deployment);
    }

    private Time time() {
        return Fake.of(Time.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "milliseconds" -> wallMs;
            case "hiResClockMs" -> elapsedMs;
            case "nanoseconds" -> TimeUnit.MILLISECONDS.toNanos(elapsedMs);
            default -> throw Fake.unexpected(method.getName());
        });
    }

    private BundleContext context() {
        return Fake.of(BundleContext.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "registerService" -> Fake.of(ServiceRegistration.class, Map.of());
            case "getBundles" -> new Bundle[0];
            case "installBundle" -> bundle();
            default -> null;
        });
    }

    private Bundle bundle() {
        return Fake.of(Bundle.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "getBundleId" -> 7L;
            case "getState" -> bundleState;
            case "getDataFile" -> home.resolve((String) arguments[0]).toFile();
            case "getBundleContext" -> context();
            case "adapt" ->
                arguments[0] == BundleStartLevel.class
                        ? Fake.of(BundleStartLevel.class, (level, call, values) -> null)
                        : null;
            default -> null;
        });
    }
}
