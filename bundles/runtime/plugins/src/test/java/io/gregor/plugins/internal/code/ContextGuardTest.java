package io.gregor.plugins.internal.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContextGuardTest {
    private final ClassLoader ofCaller = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path folder;

    private SamplePlugin plugin;

    @BeforeEach
    void load() throws Exception {
        plugin = SamplePlugin.in(folder, "sample 1");
    }

    @AfterEach
    void theCallerHasItsLoaderBack() {
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(ofCaller);
    }

    @Test
    void initializersConstructorsAndInheritedMethodsHaveThePluginsLoader() throws Exception {
        Supplier<List<ClassLoader>> sample = plugin.make(Samples.Everywhere.class);

        assertThat(sample.get()).hasSize(4).containsOnly(plugin.code());
    }

    @Test
    void aLambdaHasItOnAThreadWithoutALoader() throws Exception {
        Supplier<Supplier<ClassLoader>> sample = plugin.make(Samples.Lambda.class);
        Supplier<ClassLoader> lambda = sample.get();
        FutureTask<Boolean> call = new FutureTask<>(
                () -> lambda.get() == plugin.code() && Thread.currentThread().getContextClassLoader() == null);
        Thread thread = new Thread(call);
        thread.setContextClassLoader(null);

        thread.start();

        assertThat(call.get()).isTrue();
    }

    @Test
    void aPluginThatAnotherCallsHasItsOwn() throws Exception {
        Supplier<Supplier<ClassLoader>> sample = plugin.make(Samples.Lambda.class);
        Thread.currentThread()
                .setContextClassLoader(SamplePlugin.in(folder, "other 1").code());
        try {
            assertThat(sample.get().get()).isSameAs(plugin.code());
        } finally {
            Thread.currentThread().setContextClassLoader(ofCaller);
        }
    }

    @Test
    void anExceptionPasses() throws Exception {
        Runnable sample = plugin.make(Samples.Throwing.class);

        assertThatThrownBy(sample::run).hasMessage("refused");
    }

    @Test
    void aLoaderThatThePluginSetsHoldsUntilItReturns() throws Exception {
        Supplier<Boolean> sample = plugin.make(Samples.Choosing.class);

        assertThat(sample.get()).isTrue();
    }

    @Test
    void aClassKnowsItsJarAndItsVersion() throws Exception {
        Class<?> type = plugin.code().load(Samples.Lambda.class.getName());

        assertThat(type.getProtectionDomain().getCodeSource().getLocation())
                .isEqualTo(folder.resolve("samples.jar").toUri().toURL());
        assertThat(type.getPackage().getImplementationVersion()).isEqualTo("7");
    }

    @Test
    void filesBesideTheJarComeFirst() throws Exception {
        Files.writeString(folder.resolve("rules.properties"), "beside");
        Path loose = folder.resolve(PluginCode.entry(Samples.Lambda.class.getName()));
        Files.createDirectories(loose.getParent());
        Files.write(loose, SamplePlugin.bytes(Samples.Lambda.class));

        Supplier<Supplier<ClassLoader>> sample = plugin.make(Samples.Lambda.class);

        assertThat(sample.getClass().getProtectionDomain().getCodeSource().getLocation())
                .isEqualTo(folder.toUri().toURL());
        try (InputStream text = sample.get().get().getResourceAsStream("rules.properties")) {
            assertThat(text).hasContent("beside");
        }
    }

    @Test
    void everyClassOfARealLibraryPassesTheVerifier() throws Exception {
        Path engine = jarWithJackson();
        PlainCode library = SamplePlugin.over("library 1", List.of(engine));
        List<String> files;
        try (JarFile jar = new JarFile(engine.toFile())) {
            files = jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.matches("com/fasterxml/jackson/databind/.*\\.class"))
                    .toList();
        }

        assertThat(files).hasSizeGreaterThan(500);
        for (String file : files) {
            Class<?> type = library.load(file.replace(".class", "").replace('/', '.'));
            type.getDeclaredMethods(); // links it
            assertThat(type.getClassLoader()).isSameAs(library);
        }
    }

    @Test
    void aLibraryThatKnowsNothingOfTheNodeHasItToo() throws Exception {
        PlainCode library = SamplePlugin.over("library 1", List.of(jarWithJackson()));
        Class<?> types = library.load(TypeFactory.class.getName());
        Object factory = types.getMethod("defaultInstance").invoke(null);

        Object found = types.getMethod("findClass", String.class).invoke(factory, types.getName());

        assertThat(found).isSameAs(types);
    }

    private static Path jarWithJackson() throws URISyntaxException {
        return Path.of(TypeFactory.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
    }

    @Test
    void bytesThatAreNoClassAreLeftToTheJvm() {
        byte[] bytes = {1, 2, 3};

        assertThat(Weaver.weave("a.B", bytes)).isSameAs(bytes);
    }
}
