package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.FilteredRequest;
import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import io.gregor.itest.plugins.version.VersionActivator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** What {@code plugin:list} calls live is what clients get. Owned by the test thread. */
class ListedPluginsServeIT {
    private final GregorProcess node = SharedNode.borrow();
    private final Path deploy = node.home().resolve("deploy");

    /** Registers a handler and a filter that have only an API key. Immutable. */
    public static final class WithoutRole implements BundleActivator, RequestFilter {
        @Override
        public void start(BundleContext context) {
            var key = FrameworkUtil.asDictionary(Map.of("api.key", (int) VersionActivator.KEY));
            context.registerService(RequestHandler.class, request -> request.respondBytes(UTF_8.encode("plain")), key);
            context.registerService(RequestFilter.class, this, key);
        }

        @Override
        public void filterRequest(FilteredRequest request) {
            // being called is enough
        }

        @Override
        public void stop(BundleContext context) {
            // the framework unregisters the services
        }
    }

    @Test
    void atEqualRankingTheFirstNameServesAndTheOtherIsTold() throws IOException {
        deploy("zebra", "1.0.0", VersionActivator.class);
        deploy("alpha", "2.0.0", VersionActivator.class);

        assertThat(VersionPlugin.served(node.port())).isEqualTo("2.0.0");
        assertThat(list()).containsPattern("zebra +1.0.0 +live .*api.key=10001 is never called unless plugin=alpha");

        node.shell("plugin:remove alpha");
        soon().untilAsserted(() -> assertThat(list()).contains("zebra").doesNotContain("alpha"));
    }

    @Test
    void aHandlerAndAFilterWithoutARoleServeTheBroker() throws IOException {
        deploy("roleless", "1.0.0", WithoutRole.class);

        assertThat(VersionPlugin.served(node.port())).isEqualTo("plain");
        assertThat(node.shell("handler:list").output()).doesNotContainPattern("controller +10001");
        assertThat(node.shell("filter:list -o json").output()).containsPattern("\"calls\": ?1\\b");
    }

    @Test
    void felixUpdateLoadsNoOtherCodeIntoADeployedPlugin(@TempDir Path folder) throws IOException {
        Path own = deploy(VersionPlugin.NAME, "1.0.0", VersionActivator.class);
        Path next = VersionPlugin.jar("1.1.0").writeTo(folder.resolve("next.jar"));
        String update = "felix:update " + VersionPlugin.NAME + " ";

        GregorProcess.Finished refused = node.shell(update + next.toUri());

        assertThat(refused.status()).isOne();
        assertThat(refused.output()).contains("is updated through deploy/");
        GregorProcess.Finished same = node.shell(update + own);
        assertThat(same.status()).as(same.output()).isZero();
        assertThat(VersionPlugin.served(node.port())).isEqualTo("1.0.0");
    }

    private Path deploy(String name, String version, Class<? extends BundleActivator> activator) throws IOException {
        Path jar = PluginJar.named(name, version)
                .imports("io.gregor.api", "org.osgi.framework")
                .activator(activator)
                .writeTo(deploy.resolve(name + ".jar"));
        soon().untilAsserted(() -> assertThat(list()).containsPattern(name + " +" + version + " +live"));
        return jar;
    }

    private String list() {
        return node.shell("plugin:list").output();
    }
}
