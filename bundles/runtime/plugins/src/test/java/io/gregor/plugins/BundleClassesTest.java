package io.gregor.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.testing.Handovers;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleClassesTest {
    @TempDir
    Path folder;

    private final DeployedBundles deployed = new DeployedBundles(Handovers.ofStoppingNode());
    private final BundleClasses classes = new BundleClasses(deployed);

    @Test
    void findsKafkasOwnClasses() throws Exception {
        assertThat(Class.forName(Utils.class.getName(), true, classes.loader())).isSameAs(Utils.class);
    }

    @Test
    void findsAClassInTheNewestBundleThatHasIt() throws Exception {
        PluginCode without = CompiledBundle.empty();
        PluginCode newer = CompiledBundle.of(folder, "A", "public class A {}");
        PluginCode older = CompiledBundle.of(folder, "A", "public class A {}");
        deployed.replace(List.of(without, newer, older));

        assertThat(Class.forName("plug.A", true, classes.loader()).getClassLoader())
                .isSameAs(newer.load("plug.A").getClassLoader());
    }

    @Test
    void findsAnotherClassByTheSameNameWhenABundleIsReplaced() throws Exception {
        PluginCode previous = CompiledBundle.of(folder, "A", "public class A {}");
        deployed.replace(List.of(previous));
        Class<?> first = Class.forName("plug.A", true, classes.loader());
        PluginCode next = CompiledBundle.of(folder, "A", "public class A {}");

        deployed.replace(List.of(next, previous));

        assertThat(Class.forName("plug.A", true, classes.loader())).isNotSameAs(first);
    }

    @Test
    void keepsTheLoaderWhileTheBundlesAreTheSame() {
        deployed.replace(List.of(CompiledBundle.empty()));

        assertThat(classes.loader()).isSameAs(classes.loader());
    }

    @Test
    void aClassThatIsNowhereIsNotFound() {
        assertThatThrownBy(() -> Class.forName("plug.B", true, classes.loader()))
                .isInstanceOf(ClassNotFoundException.class);
    }
}
