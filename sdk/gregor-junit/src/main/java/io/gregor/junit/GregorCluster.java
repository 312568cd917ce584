package io.gregor.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import io.gregor.testkit.deploy.PluginFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * One to five real brokers, each a process on ports of 127.0.0.1. Shared: any thread. Tests that inject faults or take
 * brokers away must not run in parallel on one instance.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final GregorCluster KAFKA = GregorCluster.builder().brokers(3).topic("orders", 1).build();
 * </pre>
 *
 * <p>In a static field, the cluster is wiped for each test class; in an instance field, for each test. Either way, faults
 * end with their test, and brokers are back for the next. Without the extension, call {@link #start} and {@link #close}.
 *
 * <p>Classes that inherit the field and run in parallel share the cluster, and so does a Spring context that they have
 * loaded. The last of these users closes it, and nothing is wiped until then.
 *
 * <p>A method that waits throws an IllegalStateException after the builder's limit, or when a node has ended by itself.
 */
public final class GregorCluster
        implements ExecutionCondition,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                AutoCloseable {
    private final Shape shape;
    private final List<Client.NewTopic> topics;
    private final Duration limit;
    private final Queue<InjectedFault> faults = new ConcurrentLinkedQueue<>();

    @GuardedBy("this")
    private @Nullable Lease lease;

    @GuardedBy("this")
    private boolean isClosed;

    /** One for each class, test and application context that uses the cluster now. */
    @GuardedBy("this")
    private final Set<Hold> holds = new HashSet<>();

    GregorCluster(Shape shape, List<Client.NewTopic> topics, Duration limit) {
        this.shape = shape;
        this.topics = topics;
        this.limit = limit;
    }

    /** Returns a builder for one broker without security. */
    public static GregorClusterBuilder builder() {
        return new GregorClusterBuilder();
    }

    /**
     * Starts the brokers, or takes over and wipes those of an earlier test, and creates the topics. If this cluster runs
     * already, brings back its stopped and paused brokers. The first use of a cluster also starts it.
     *
     * @throws IllegalArgumentException if a topic or a plugin is refused
     */
    public synchronized GregorCluster start() {
        isClosed = false;
        lease().heal();
        return this;
    }

    private synchronized Lease lease() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed; use it only during its test, or call start()");
        }
        if (lease == null) {
            lease = ClusterPool.SHARED.borrow(shape, topics, limit);
        }
        return lease;
    }

    /** The value for a client's {@code bootstrap.servers}, with all brokers. */
    public String bootstrapServers() {
        return lease().endpoints.servers(lease().nodes.brokers());
    }

    /**
     * The settings of a Java client: the addresses, TLS, and the login of the first user. Keys and values are strings, and a
     * consumer begins at the earliest offset.
     *
     * @return a new map, which the caller may change
     */
    public Map<String, Object> clientConfig() {
        return lease().endpoints.config(Shape.CLIENT, null);
    }

    /**
     * Like {@link #clientConfig()}, for a client with the principal {@code User:user}.
     *
     * @throws IllegalArgumentException if it is none of the builder's users
     */
    public Map<String, Object> clientConfig(String user) {
        return lease().endpoints.config(Shape.CLIENT, user);
    }

    /**
     * Like {@link #clientConfig()}, for another listener. Both follow the listeners that {@link #shell} adds or changes.
     *
     * @throws IllegalArgumentException if no broker has it
     */
    public Map<String, Object> listenerConfig(String listener) {
        return lease().endpoints.config(listener, null);
    }

    /**
     * The random password of a user, for all mechanisms.
     *
     * @throws IllegalArgumentException if it is none of the builder's users
     */
    public String password(String user) {
        return lease().nodes.security.password(user);
    }

    /** Makes a certificate that the brokers of a cluster with TLS trust, and returns the settings to add to a client's settings. */
    public Map<String, Object> clientCertificate(String subject) {
        return lease().nodes.security.certificates().ofClient(subject);
    }

    /** The sum of {@link Broker#metric} over all running brokers. */
    public double metric(String name, String... labels) {
        return brokers().stream()
                .filter(Broker::isRunning)
                .mapToDouble(one -> one.metric(name, labels))
                .sum();
    }

    /** Like {@link #write(String, String, String)}, without a key. */
    public void write(String topic, String value) {
        write(topic, null, value);
    }

    /**
     * Stores a record in UTF-8 exactly once, and waits until all in-sync replicas have it. A missing topic is created as for a
     * producer.
     *
     * @param key picks the partition that Java's producer would; null picks partition 0
     * @param value null for a tombstone
     * @throws IllegalArgumentException if the broker refuses the record, or a record filter throws
     */
    public void write(String topic, @Nullable String key, @Nullable String value) {
        topic(topic)
                .write(
                        key == null ? null : key.getBytes(UTF_8),
                        value == null ? null : value.getBytes(UTF_8),
                        Map.of());
    }

    /** The values of the topic's {@linkplain Topic#records records}, read as UTF-8. That of a tombstone is null. */
    public List<String> values(String topic) {
        return topic(topic).records().stream().map(StoredRecord::value).toList();
    }

    /** A topic, with its records and its conditions. */
    public Topic topic(String name) {
        return new Topic(lease(), name, lease().client);
    }

    /** A group, with its conditions. */
    public Group group(String name) {
        return new Group(lease(), name);
    }

    /** All brokers, in the order of their ids. */
    public List<Broker> brokers() {
        Lease held = lease();
        return held.nodes.brokers().stream().map(node -> new Broker(held, node)).toList();
    }

    /**
     * The broker with this id.
     *
     * @throws IllegalArgumentException unless a broker has this id; by default, the ids count from 1
     */
    public Broker broker(int id) {
        if (id < shape.firstBrokerId() || id > shape.lastBrokerId()) {
            throw new IllegalArgumentException(
                    "broker=" + id + " must be from " + shape.firstBrokerId() + " to " + shape.lastBrokerId());
        }
        return brokers().get(id - shape.firstBrokerId());
    }

    /**
     * The leader of a partition. Waits until the topic exists, and a running broker leads the partition.
     *
     * @throws IllegalArgumentException if the topic has no such partition
     */
    public Broker leaderOf(String topic, int partition) {
        return running("a leader of partition=" + topic + "-" + partition, () -> {
            List<Client.Partition> all = topic(topic).partitions();
            if (partition < 0 || partition >= all.size()) {
                throw new IllegalArgumentException(
                        "partition=" + partition + " of topic=" + topic + " must be from 0 to " + (all.size() - 1));
            }
            return all.get(partition).leader();
        });
    }

    /** The coordinator of a group. Waits until that is a running broker. */
    public Broker coordinatorOf(String group) {
        return running("a coordinator of group=" + group, () -> lease().client.coordinator(group));
    }

    private Broker running(String awaited, IntSupplier which) {
        return lease().get(awaited, () -> {
            int id = which.getAsInt();
            NotYetException.unless(id >= 0 && broker(id).isRunning(), "no running broker has taken over");
            return broker(id);
        });
    }

    /**
     * Injects a fault, and waits until all running brokers have it.
     *
     * @throws IllegalArgumentException if the fault is wrong or impossible, such as a move without a second replica
     */
    public InjectedFault inject(Fault fault) {
        InjectedFault injected = new InjectedFault(lease(), fault);
        faults.add(injected);
        injected.begin();
        return injected;
    }

    /**
     * Copies files into {@code deploy/} of all nodes, and waits until they are in effect on all running brokers. Each replaces
     * the file of its name. Later test classes then get another cluster.
     *
     * @param files source files, jars of plugins or libraries, and {@code PID.cfg} files, in any order
     * @throws IllegalArgumentException if a file is refused, with the words of the broker or its compiler
     */
    public void deploy(Path... files) {
        lease().plugins.deploy(Stream.of(files).map(PluginFile::of).toList());
    }

    /**
     * Deletes a plugin or a file from {@code deploy/} of all nodes, and waits until it has left all running brokers.
     *
     * @param name of a plugin, such as {@code Hello}, or of a file, such as {@code Hello.cfg}
     * @throws IllegalArgumentException if there is none, or it stays in effect because a plugin needs it
     */
    public void undeploy(String name) {
        lease().plugins.undeploy(name);
    }

    /** Like {@link Broker#shell}, on the first running broker. */
    public String shell(String... command) {
        return broker(lease().anyBroker().id).shell(command);
    }

    /**
     * Ends the faults of a test. The extension calls this itself.
     *
     * @param failure why the test has failed, or null. The nodes' logs are then kept, and a suppressed exception says where
     */
    public synchronized void endTest(@Nullable Throwable failure) {
        if (lease == null) {
            return;
        }
        if (failure != null && !(failure instanceof org.opentest4j.TestAbortedException)) {
            failure.addSuppressed(new Note(lease.nodes.keepLogs()));
        }
        if (!faults.isEmpty()) {
            lease.heal(); // a fault's count may be on a broker that is away
        }
        for (InjectedFault fault = faults.poll(); fault != null; fault = faults.poll()) {
            fault.close();
        }
    }

    /**
     * Keeps the extension from closing the cluster, for a user that outlives a test class, such as a cached application. A
     * closed cluster starts again with its next use.
     *
     * @return ends the hold, and closes the cluster if it has no other user; may be closed more than once
     */
    public synchronized AutoCloseable hold() {
        Hold hold = new Hold();
        holds.add(hold);
        isClosed = false;
        return hold;
    }

    private synchronized void release(Hold hold) {
        if (holds.remove(hold) && holds.isEmpty()) {
            close();
        }
    }

    /** JUnit closes what is in the store when the class or test ends, in whatever way. */
    private void holdFor(ExtensionContext context) {
        ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.create(this));
        if (store.get(context.getUniqueId()) == null) {
            store.put(context.getUniqueId(), hold());
        }
    }

    /**
     * Leaves the brokers to a later test, whoever still uses them. They end with the JVM at the latest. May be called more
     * than once.
     */
    @Override
    public synchronized void close() {
        try {
            endTest(null);
        } finally {
            Optional.ofNullable(lease).ifPresent(ClusterPool.SHARED::giveBack);
            faults.clear();
            lease = null;
            isClosed = true;
        }
    }

    /**
     * Disables nothing. It comes before the constructor of a class with one instance, which may use the cluster. Other classes
     * become users later, so that a Spring context that is dirtied before the class takes its records with it.
     */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getTestInstanceLifecycle().orElse(null) == TestInstance.Lifecycle.PER_CLASS) {
            holdFor(context);
        }
        return ConditionEvaluationResult.enabled("a cluster disables no test");
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        holdFor(context);
        start();
    }

    /** Ends the faults before the test's own methods close its clients. */
    @Override
    public void afterTestExecution(ExtensionContext context) {
        endTest(null);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        endTest(context.getExecutionException().orElse(null));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterEach(context);
    }

    @SuppressWarnings("deprecation") // before 5.13, JUnit closes only its own interface
    private final class Hold implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            release(this);
        }
    }

    /** A line below the failure of a test. */
    private static final class Note extends RuntimeException {
        private static final long serialVersionUID = 1;

        Note(String line) {
            super(line, null, false, false);
        }
    }
}
