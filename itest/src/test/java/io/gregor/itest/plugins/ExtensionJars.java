package io.gregor.itest.plugins;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.plugins.extensions.EventLog;
import io.gregor.itest.plugins.extensions.ServiceActivator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Builds jars of the plugins in the package {@code extensions}, and observes their effects. Owned by the test thread.
 */
public final class ExtensionJars {
    private static final String[] PACKAGES = {
        "io.gregor.api.security",
        "org.apache.kafka.common",
        "org.apache.kafka.common.acl",
        "org.apache.kafka.common.errors",
        "org.apache.kafka.common.metrics",
        "org.apache.kafka.common.network",
        "org.apache.kafka.common.replica",
        "org.apache.kafka.common.resource",
        "org.apache.kafka.common.security.auth",
        "org.apache.kafka.common.security.authenticator",
        "org.apache.kafka.server.authorizer",
        "org.apache.kafka.server.policy",
        "org.apache.kafka.server.quota",
        "org.apache.kafka.server.telemetry",
        "org.osgi.framework"
    };

    private ExtensionJars() {}

    /** A jar with these classes, which registers nothing. */
    public static PluginJar of(String name, String version, Class<?>... classes) {
        return PluginJar.named("io.gregor.itest." + name, version)
                .imports(PACKAGES)
                .classes(EventLog.class)
                .classes(classes);
    }

    /** A jar whose first class is a service. */
    static PluginJar service(String name, String version, Class<?> type, Class<?>... classes) {
        return of(name, version, classes)
                .activator(ServiceActivator.class)
                .header("Test-Interface", type.getName())
                .header("Test-Class", classes[0].getName());
    }

    /** Describes a topic over a new connection. Returns the exception's name, or {@code none}. */
    static String described(GregorProcess node, String topic) throws Exception {
        try (Admin admin = admin(node)) {
            return error(
                    () -> admin.describeTopics(Set.of(topic)).allTopicNames().get(30, TimeUnit.SECONDS));
        }
    }

    /** Creates a topic. Returns the exception's name, or {@code none}. */
    static String created(GregorProcess node, String topic) throws Exception {
        try (Admin admin = admin(node)) {
            return error(() -> admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                    .all()
                    .get(30, TimeUnit.SECONDS));
        }
    }

    static Admin admin(GregorProcess node) {
        return Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
    }

    private static String error(Call call) throws Exception {
        try {
            call.run();
            return "none";
        } catch (ExecutionException refused) {
            return refused.getCause().getClass().getSimpleName();
        }
    }

    private interface Call {
        void run() throws Exception;
    }

    /** The lines that the plugins have written to the {@link EventLog}. */
    public static List<String> events(Path home) throws IOException {
        Path file = EventLog.file(home);
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
