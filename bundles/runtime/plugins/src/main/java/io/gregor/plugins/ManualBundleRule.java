package io.gregor.plugins;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.LastingServices;
import io.gregor.internal.plugin.ManualBundles;
import io.gregor.plugins.internal.code.BundleWeaving;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.shared.keys.GregorConfigs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.config.AbstractConfig;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Treats a jar that is installed by hand like one in {@code deploy/}: its classes are woven, and it is checked where
 * signatures are required. The framework reads the file again afterwards, which is safe because no other user can
 * change it. Shared: any thread; one jar is checked at a time.
 */
@Component
public final class ManualBundleRule implements ManualBundles {
    private static final String KEY = GregorConfigs.PLUGIN_TRUSTSTORE_LOCATION_CONFIG;

    private final LastingServices lasting;
    private final JarIntake intake;
    private final boolean isRequired;

    /** Called by Declarative Services. */
    @Activate
    public ManualBundleRule(
            BundleContext context,
            @Reference Handover handover,
            @Reference DeployedBundles deployed,
            @Reference PluginSignatures signatures) {
        lasting = handover.services("plugins");
        AbstractConfig settings = deployed.state().start().settings().get();
        String store = settings == null ? null : settings.getString(KEY);
        isRequired = settings == null || (store != null && !store.isBlank());
        intake = new JarIntake(Path.of(String.valueOf(context.getProperty("gregor.home")), "run/tmp/manual"));
        intake.add(signatures.check());
    }

    @Override
    public synchronized void admit(String location) {
        BundleWeaving.offerTo(lasting);
        if (!isRequired) {
            return;
        }
        if (!location.startsWith("file:/") || !Files.isRegularFile(Path.of(URI.create(location)))) {
            throw new IllegalArgumentException(KEY + " requires signed jars, and only a file on this machine can be"
                    + " checked: give the absolute path of the jar as file:/PATH, or copy it into deploy/");
        }
        Path jar = Path.of(URI.create(location));
        try {
            intake.take(jar)
                    .orElseThrow(() -> new RefusedChangeException("it is no complete jar", "copy it again"))
                    .delete();
        } catch (RefusedChangeException why) {
            throw new IllegalArgumentException("jar=" + jar + " is refused: " + why.line(), why);
        } catch (IOException fault) {
            throw new IllegalArgumentException("jar=" + jar + " cannot be read: " + fault, fault);
        }
    }
}
