package io.gregor.metadata.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.shared.pem.StoreStamp;
import io.gregor.shared.secrets.SecretValues;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The current certificates and credentials of all connections that this node opens to the nodes of one role. Each new
 * connection looks for replaced store files, so nothing polls. Shared: any thread; guarded by itself. Only threads that
 * open a connection wait while stores are read.
 */
public final class OutgoingSecurity implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(OutgoingSecurity.class);

    private final PluginClasses classes;
    private final AtomicInteger login = new AtomicInteger();
    private volatile OutgoingSettings settings;
    private volatile boolean isInherited;

    @GuardedBy("this")
    private final Map<SecurityProtocol, SharedChannelBuilder> builders = new EnumMap<>(SecurityProtocol.class);

    /** Loads nothing yet. */
    public OutgoingSecurity(OutgoingSettings settings, PluginClasses classes) {
        this.settings = settings;
        this.classes = classes;
    }

    /** Starts with the values that a predecessor had, or else with those of the node's start. */
    public static OutgoingSecurity inheriting(
            Optional<NodeConfig> left,
            NodeConfig atStart,
            Function<NodeConfig, OutgoingSettings> settings,
            PluginClasses classes) {
        OutgoingSecurity security = new OutgoingSecurity(settings.apply(left.orElse(atStart)), classes);
        security.isInherited = left.isPresent();
        return security;
    }

    /** The values in effect, if they came from a predecessor. */
    public Optional<NodeConfig> inherited() {
        return isInherited ? Optional.of(settings.config()) : Optional.empty();
    }

    public OutgoingSettings settings() {
        return settings;
    }

    /** Returns a builder for one selector, whose connections have the protocol of this node's configuration. */
    public ChannelBuilder channels() {
        return channels(id -> settings.protocol());
    }

    /** Returns a builder for one selector. The function gives the protocol for the id of a connection. */
    public ChannelBuilder channels(Function<String, SecurityProtocol> protocols) {
        return new OutgoingChannelBuilder(this, protocols);
    }

    /** Returns a value that changes with the settings and with the store files. */
    public Object credentials() {
        OutgoingSettings now = settings;
        Map<String, Object> given = now.config().values().originals();
        given.putAll(now.config().values().originalsWithPrefix(now.listener().configPrefix()));
        return List.of(now, StoreStamp.of(given));
    }

    /** The number of the current SASL login. */
    int login() {
        return login.get();
    }

    /** Loads what a protocol needs. Throws a ConfigException if a setting is missing or invalid. */
    public void load(SecurityProtocol protocol) {
        try {
            acquire(protocol).release();
        } catch (KafkaException | IllegalArgumentException | SecurityException invalid) {
            throw new ConfigException("this node cannot connect to listener="
                    + settings.listener().value() + " with " + protocol + ", correct its "
                    + settings.listener().configPrefix() + "* keys: " + reason(invalid));
        }
    }

    /** The caller releases the result. */
    synchronized SharedChannelBuilder acquire(SecurityProtocol protocol) {
        SharedChannelBuilder loaded = builders.get(protocol);
        SharedChannelBuilder current = EngineThread.call(
                classes.loader(),
                () -> loaded == null ? new SharedChannelBuilder(settings, protocol) : renewed(loaded, protocol));
        builders.put(protocol, current);
        return current.retain();
    }

    private SharedChannelBuilder renewed(SharedChannelBuilder loaded, SecurityProtocol protocol) {
        if (!loaded.hasNewFiles()) {
            return loaded;
        }
        try {
            loaded.checkReplacement(settings);
            SharedChannelBuilder next = new SharedChannelBuilder(settings, protocol);
            loaded.release();
            LOGGER.info(
                    "outgoing connections use changed stores: listener={}",
                    settings.listener().value());
            return next;
        } catch (RuntimeException invalid) {
            LOGGER.warn(
                    "outgoing connections keep the previous stores: listener={} reason={}",
                    settings.listener().value(),
                    reason(invalid));
            return loaded;
        }
    }

    private String reason(RuntimeException fault) {
        if (fault instanceof IllegalArgumentException || fault instanceof SecurityException) {
            // The JAAS parser quotes parts of its input.
            return settings.listener().saslMechanismConfigPrefix(settings.mechanism())
                    + "sasl.jaas.config is missing or invalid";
        }
        return SecretValues.of(settings.config()).hiddenIn(String.valueOf(fault.getMessage()));
    }

    /** Throws a KafkaException if Kafka's rules do not let these stores replace those in use. */
    public void checkReplacement(OutgoingSettings next) {
        SharedChannelBuilder current = acquire(settings.protocol());
        try {
            current.checkReplacement(next);
        } finally {
            current.release();
        }
    }

    /**
     * Prepares a change of the settings.
     *
     * @param trial tries the new settings, and throws if it refuses them; returns whether open SASL connections log in anew
     * @param report the result of the commit
     */
    public PreparedChange prepare(OutgoingSettings next, Predicate<OutgoingSecurity> trial, String report) {
        OutgoingSecurity candidate = new OutgoingSecurity(next, classes);
        boolean isNewLogin;
        try {
            candidate.load(next.protocol());
            isNewLogin = trial.test(candidate);
        } catch (RuntimeException refused) {
            candidate.close();
            throw refused;
        }
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                swap(next, candidate.swap(next, Map.of())).values().forEach(SharedChannelBuilder::release);
                if (isNewLogin) {
                    login.incrementAndGet();
                }
                return CompletableFuture.completedFuture(report);
            }

            @Override
            public void undo() {
                candidate.close();
            }
        };
    }

    private synchronized Map<SecurityProtocol, SharedChannelBuilder> swap(
            OutgoingSettings next, Map<SecurityProtocol, SharedChannelBuilder> loaded) {
        Map<SecurityProtocol, SharedChannelBuilder> previous = Map.copyOf(builders);
        builders.clear();
        builders.putAll(loaded);
        settings = next;
        return previous;
    }

    /** Open connections keep working. */
    @Override
    public void close() {
        swap(settings, Map.of()).values().forEach(SharedChannelBuilder::release);
    }
}
