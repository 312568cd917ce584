package io.gregor.plugins.internal.deploy;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.testing.Fake;
import io.gregor.testing.ManualTime;
import io.gregor.testkit.Folders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.osgi.service.component.runtime.dto.UnsatisfiedReferenceDTO;

/**
 * A home whose deployer runs on a real Felix, without a node. Its bundles have only a manifest. The header {@code Needs} gives
 * one a component that requires the configuration with that PID, or else the {@link #SERVICE}. Owned by the test thread.
 */
final class FelixHome {
    static final String SERVICE = "service";

    /** The PIDs that have a configuration, and the service if it is there. */
    final Set<String> present = new HashSet<>();

    final ManualTime time = new ManualTime();
    final Path home;
    Deployment deployment;
    boolean areComponentsEnabled = true;
    private final Path deploy;
    private Framework framework;

    FelixHome(Path home) throws Exception {
        this.home = home;
        deploy = PluginFolder.createDeploy(home.resolve("deploy"));
        start();
    }

    void start() throws Exception {
        Path run = Files.createTempDirectory(home, "run");
        framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(Map.of(
                        Constants.FRAMEWORK_STORAGE,
                        run.resolve("cache").toString(),
                        Constants.FRAMEWORK_BSNVERSION,
                        Constants.FRAMEWORK_BSNVERSION_MULTIPLE,
                        Constants.FRAMEWORK_BEGINNING_STARTLEVEL,
                        "99",
                        Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA,
                        "io.gregor.api;uses:=json,json;version=1"));
        framework.start();
        BundleContext context = framework.getBundleContext();
        DeployerParts parts = DeployerParts.of(
                time,
                new Handover(() -> false, context),
                runtime(),
                home,
                run,
                () -> 10_000,
                () -> null,
                PluginsState.empty());
        deployment = new Deployment(context, deploy, parts, () -> true);
        new DeployFolder(deploy).plugins().forEach(deployment::changed);
        deployment.prepareFound();
        deployment.start();
    }

    void stop() throws Exception {
        framework.stop();
        framework.waitForStop(0);
    }

    void restart() throws Exception {
        settle();
        stop();
        start();
    }

    /** Puts a new deployer in the place of this one, as an update does. */
    void handOver() {
        PluginsState.Snapshot left = deployment.snapshot();
        deployment = new Deployment(framework.getBundleContext(), deploy, deployment.parts(), () -> true);
        deployment.restore(left);
    }

    void drop(String file, String name, int version, String... headers) throws IOException {
        drop(file, name, String.valueOf(version), headers);
    }

    void drop(String file, String name, String version, String... headers) throws IOException {
        String text =
                "Manifest-Version: 1.0\nBundle-ManifestVersion: 2\nBundle-SymbolicName: %s\nBundle-Version: %s\n%s\n"
                        .formatted(name, version, String.join("\n", headers));
        Path jar = deploy.resolve(file);
        new JarOutputStream(Files.newOutputStream(jar), new Manifest(new ByteArrayInputStream(Utils.utf8(text))))
                .close();
        deployment.changed(Folders.protect(jar));
        settle();
    }

    void delete(String file) throws IOException {
        Files.delete(deploy.resolve(file));
        deployment.deleted(deploy.resolve(file));
        settle();
    }

    void settle() {
        deployment.poll();
        deployment.poll();
    }

    /** Name, version, state and reason of each row of the list. */
    List<String> rows() {
        return Stream.concat(deployment.shown().stream(), deployment.libraries().shown().stream())
                .map(one -> (one + " " + one.state() + " " + one.reason()).strip())
                .toList();
    }

    private ServiceComponentRuntime runtime() {
        return Fake.of(ServiceComponentRuntime.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "isComponentEnabled" -> areComponentsEnabled;
            case "getComponentDescriptionDTOs" -> List.of(description(((Bundle[]) arguments[0])[0]));
            case "getComponentConfigurationDTOs" -> instances((ComponentDescriptionDTO) arguments[0]);
            default -> throw Fake.unexpected(method.getName());
        });
    }

    private static ComponentDescriptionDTO description(Bundle bundle) {
        String needs = bundle.getHeaders().get("Needs");
        ComponentDescriptionDTO description = new ComponentDescriptionDTO();
        description.defaultEnabled = true;
        description.name = "Filter";
        description.serviceInterfaces = new String[0];
        description.configurationPolicy = needs == null || needs.equals(SERVICE) ? "optional" : "require";
        description.configurationPid = new String[] {needs == null ? "" : needs};
        return description;
    }

    /** Felix lists no instance of a component that lacks its configuration. */
    private List<ComponentConfigurationDTO> instances(ComponentDescriptionDTO description) {
        String needs = description.configurationPid[0];
        boolean isMet = needs.isEmpty() || present.contains(needs);
        ComponentConfigurationDTO instance = new ComponentConfigurationDTO();
        instance.state = isMet ? ComponentConfigurationDTO.ACTIVE : ComponentConfigurationDTO.UNSATISFIED_REFERENCE;
        instance.unsatisfiedReferences = new UnsatisfiedReferenceDTO[0];
        return isMet || needs.equals(SERVICE) ? List.of(instance) : List.of();
    }
}
