package io.gregor.testing;

import io.gregor.api.shell.CommandCall;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.jspecify.annotations.Nullable;

/** The call of a command, for a test that calls the method itself. Owned by the test's thread. */
public final class FakeCommandCall implements CommandCall {
    private final List<String> words;
    private final Set<List<?>> rights = new HashSet<>();
    private final List<String> progress = new CopyOnWriteArrayList<>();
    private final List<String> losses = new CopyOnWriteArrayList<>();
    private final Map<String, @Nullable String> changed = new TreeMap<>();
    private final Map<String, Map<String, String>> stored = new HashMap<>();
    private Path directory = Path.of("");
    private @Nullable KafkaPrincipal principal;

    private FakeCommandCall(List<String> words) {
        this.words = words;
    }

    /** A call by the node's own user. An option is one word: {@code --dry-run} or {@code --mode=reject}. */
    public static FakeCommandCall of(String... words) {
        return new FakeCommandCall(List.of(words));
    }

    /** Makes the caller a user of the cluster, such as {@code alice}, who has only the rights of {@link #allow}. */
    public FakeCommandCall by(String user) {
        principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user);
        return this;
    }

    /** Gives the caller exactly this right. */
    public FakeCommandCall allow(AclOperation operation, ResourceType type, String name) {
        rights.add(List.of(operation, type, name));
        return this;
    }

    /** Gives the caller a working directory. Without one, {@link #file} refuses a relative path. */
    public FakeCommandCall in(Path workingDirectory) {
        directory = workingDirectory.toAbsolutePath();
        return this;
    }

    /** Gives a topic the settings that the function of {@code changeTopic} finds. */
    public FakeCommandCall stored(String topic, Map<String, String> values) {
        stored.put(topic, new HashMap<>(values));
        return this;
    }

    @Override
    public Path file(String argument) {
        return CommandCall.super.file(directory.resolve(argument).toString());
    }

    /** The lines of progress so far. */
    public List<String> progress() {
        return List.copyOf(progress);
    }

    @Override
    public void progress(String line) {
        progress.add(line);
    }

    /** What the command has said that it destroys. */
    public List<String> losses() {
        return List.copyOf(losses);
    }

    @Override
    public void warnOfLoss(String line) {
        losses.add(line);
    }

    @Override
    public List<String> arguments() {
        return words.stream().filter(word -> !word.startsWith("--")).toList();
    }

    @Override
    public List<String> options(String name) {
        return words.stream()
                .map(word -> word.split("=", 2))
                .filter(parts -> name.startsWith("--") && parts[0].equals(name))
                .map(parts -> parts.length == 2 ? parts[1] : "")
                .toList();
    }

    @Override
    public String user() {
        return principal == null ? "gregor" : principal.toString();
    }

    @Override
    public Optional<RequestContext> context() {
        return Optional.ofNullable(principal)
                .map(user -> new RequestContext(
                        new RequestHeader(ApiKeys.METADATA, ApiKeys.METADATA.latestVersion(), "console", 0),
                        "console",
                        InetAddress.getLoopbackAddress(),
                        user,
                        new ListenerName("console"),
                        SecurityProtocol.SASL_PLAINTEXT,
                        ClientInformation.EMPTY,
                        false));
    }

    @Override
    public boolean isAllowed(AclOperation operation, ResourceType type, String name) {
        return principal == null || rights.contains(List.of(operation, type, name));
    }

    /** The settings that the command has changed; null for a deleted key. Nothing checks them. */
    public Map<String, @Nullable String> changed() {
        return Collections.unmodifiableMap(changed);
    }

    @Override
    public String changeTopic(String topic, Map<String, @Nullable String> values) {
        String line = change(ResourceType.TOPIC, topic, values);
        if (!has("--dry-run")) {
            Map<String, String> own = stored.computeIfAbsent(topic, first -> new HashMap<>());
            values.forEach((key, value) -> own.compute(key, (same, previous) -> value));
        }
        return line;
    }

    /** Calls the function once, with the values of {@link #stored} and of this call's earlier changes. */
    @Override
    public String changeTopic(
            String topic, ConfigDef keys, Function<Map<String, String>, Map<String, @Nullable String>> change) {
        require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, topic);
        Map<String, String> own = new HashMap<>(stored.getOrDefault(topic, Map.of()));
        own.keySet().retainAll(keys.names());
        return changeTopic(topic, change.apply(own));
    }

    @Override
    public String changeCluster(Map<String, @Nullable String> values) {
        return change(ResourceType.CLUSTER, Resource.CLUSTER_NAME, values);
    }

    private String change(ResourceType type, String name, Map<String, @Nullable String> values) {
        require(AclOperation.ALTER_CONFIGS, type, name);
        if (has("--dry-run")) {
            return name + " would be changed";
        }
        changed.putAll(values);
        return name + " changed";
    }
}
