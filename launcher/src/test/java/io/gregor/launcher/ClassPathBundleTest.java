package io.gregor.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.felix.framework.Felix;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.AssertionFailedError;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;

/** On a real framework. The bundle is a library of JUnit, which is on the class path of this test. */
class ClassPathBundleTest {
    private static final Class<?> OF_BUNDLE = AssertionFailedError.class;

    @TempDir
    Path home;

    private FrameworkShutdown shutdown;

    @AfterEach
    void stop() {
        shutdown.run(false);
    }

    @Test
    void aJarOnTheClassPathIsABundleWithTheClassesFromThere() throws Exception {
        Bundle bundle = start(jar());

        assertThat(bundle.getState()).isEqualTo(Bundle.ACTIVE);
        assertThat(bundle.getSymbolicName()).isEqualTo("org.opentest4j");
        assertThat(bundle.loadClass(OF_BUNDLE.getName())).isSameAs(OF_BUNDLE);
        assertThat(FrameworkUtil.getBundle(OF_BUNDLE)).isSameAs(bundle);
        assertThat(FrameworkUtil.getBundle(Test.class)).isNull();
        assertThat(bundle.getEntry("no/such")).isNull();
        try (InputStream entry =
                bundle.findEntries("META-INF", "*.MF", false).nextElement().openStream()) {
            assertThat(entry).asString(UTF_8).contains("Bundle-SymbolicName: org.opentest4j");
        }
    }

    @Test
    void anyOtherJarHasAClassLoaderOfItsOwn() throws Exception {
        Bundle bundle = start(Files.copy(jar(), home.resolve("copy.jar")));

        assertThat(bundle.loadClass(OF_BUNDLE.getName())).isNotSameAs(OF_BUNDLE);
    }

    private static Path jar() throws Exception {
        return Path.of(
                OF_BUNDLE.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private Bundle start(Path jar) {
        List<PlacedBundle> bundles = List.of(new PlacedBundle(jar, 10));
        Felix framework = new Felix(
                FrameworkProperties.of(StartArguments.parse(List.of(), home, home), home, false),
                new ClassPathBundle.Connector(bundles));
        shutdown = new FrameworkShutdown(framework, HomeLock.take(home), Duration.ofSeconds(60));
        new BundleStart(framework, new ExitRequest(reason -> {}, status -> {})).run(bundles, context -> {});
        return framework.getBundleContext().getBundle(1);
    }
}
