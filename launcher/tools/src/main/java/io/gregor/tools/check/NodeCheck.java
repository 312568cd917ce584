package io.gregor.tools.check;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.storage.StorageFaultException;
import io.gregor.node.internal.config.ClusterMistakes;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.node.internal.directory.LogDirectories;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.keys.NewlyStoredKeys;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shared.metadata.QuorumObstacles;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.security.EnforcingMark;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.properties.MetaPropertiesEnsemble;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.serialization.MetadataParseException;
import org.jspecify.annotations.Nullable;

/** One run of {@code gregor check}: its steps in their order. Owned by the main thread. */
public final class NodeCheck {
    private final CheckArguments arguments;
    private final Path home;
    private final Map<String, String> environment;
    private final PrintStream progress;
    private final Launch launch;
    private final Findings findings;
    private String clusterId = "";
    private @Nullable NodeConfig inEffect;

    public NodeCheck(CheckArguments arguments, Path home, Map<String, String> environment, PrintStream progress) {
        this.arguments = arguments;
        this.home = home;
        this.findings = new Findings(arguments.file);
        this.environment = environment;
        this.progress = progress;
        this.launch = arguments.pid == null
                ? Launch.ofEnvironment(environment)
                : Launch.ofProcess(Path.of("/proc", arguments.pid));
    }

    /** Prints the report and returns the exit status. */
    public int run(PrintStream out) {
        Settings typed = Settings.read(
                arguments.file,
                Stream.concat(launch.overrides().stream(), arguments.overrides.stream())
                        .toList());
        findings.hide(typed.secrets());
        LoggingFile.check(environment, findings);
        launch.applyProperties();
        Path deploy = DeployFolder.of(home).folder();
        DeployFolder.of(home)
                .sources()
                .forEach(source -> findings.unchecked(
                        "whether file=" + source + " compiles", "a running node shows that in plugin:list"));
        String distribution = System.getProperty("gregor.dist");
        new UnresolvedPlugins(distribution == null ? null : Path.of(distribution), home, findings).check();
        LoggedWarnings warnings = new LoggedWarnings(findings);
        try (Jars deployed = Jars.ofPlugins(DeployFolder.of(home), findings);
                Jars ofKafka = arguments.isFromKafka
                        ? new Jars(KafkaInstallation.places(arguments, launch), findings)
                        : null) {
            NamedPlugins plugins = new NamedPlugins(deployed, ofKafka, deploy, findings);
            if (ofKafka == null) {
                node(typed, plugins);
            } else {
                KafkaInstallation.compare(ofKafka, findings);
                node(new FileDifferences(typed, findings).find(launch.directory(), home), plugins);
                surroundings();
            }
        } finally {
            warnings.close();
        }
        return findings.print(arguments.isFromKafka ? "move" : "start", out);
    }

    private void node(Settings settings, NamedPlugins plugins) {
        socketBuffers(settings);
        StartRules rules = new StartRules(settings, home, findings);
        plugins.check(settings.literals(), settings).forEach(rules::setAside);
        if (!launch.jaasFile().map(plugins::checkJaas).orElse(true)) {
            rules.setAside(SaslConfigs.SASL_JAAS_CONFIG);
        }
        rules.read().ifPresent(config -> {
            directories(config, rules.settings());
            EnforcingMark.obstacle(config).ifPresent(obstacle -> findings.stops(obstacle.fact(), obstacle.wayOut()));
            MetadataImage image = metadata(config);
            StoredSettings stored = new StoredSettings(image, rules.settings(), config, findings);
            stored.checkLayout();
            newlyStored(image, config.nodeId());
            if (arguments.isFromKafka) {
                DynamicDifferences dynamic = new DynamicDifferences(stored, findings);
                StoredSettings.Applied applied = stored.apply(dynamic.find(plugins));
                inEffect = applied.config();
                listeners(config, applied, rules, dynamic::notApplied);
                ClientDifferences.find(applied.config(), image, findings);
            } else {
                listeners(config, stored.apply(stored.values().keySet()), rules, this::notApplied);
                new ClusterMistakes(rules.settings(), config).doubts().forEach(findings::warns);
            }
        });
    }

    /** Names the stored values that come alive with this release, or that going back would drop. */
    private void newlyStored(MetadataImage image, int nodeId) {
        String keys = String.join(",", NewlyStoredKeys.of(image, nodeId));
        if (keys.isEmpty()) {
            return;
        }
        if (GregorNodes.earlier(image.cluster()).contains(nodeId)) {
            findings.warns("the stored values of keys=" + keys + " have had no effect so far, and come alive with this"
                    + " release; delete those that are not meant to");
        } else {
            findings.fine(
                    "the stored values of keys=" + keys + " are in effect; Kafka and release 0.5 would ignore them");
        }
    }

    private void socketBuffers(Settings settings) {
        String advice = "is the value of Kafka's sample file, and costs CPU on bulk loads;"
                + " remove the line to let the kernel size the buffer";
        GregorConfigs.SOCKET_BUFFER_CONFIGS.stream()
                .filter(key -> settings.values().getOrDefault(key, "").strip().equals("102400"))
                .forEach(key -> findings.warns(settings.describe(key, advice)));
    }

    private void listeners(
            NodeConfig config, StoredSettings.Applied stored, StartRules rules, Consumer<String> notApplied) {
        if (!stored.keys().isEmpty()) {
            findings.fine("dynamic configs are valid: " + Findings.some(stored.keys()));
        }
        if (rules.hasSecuritySettings()) {
            new StartingListeners(config, stored, findings, notApplied).check();
        } else {
            stored.refused().values().forEach(notApplied);
            findings.unchecked("key stores and JAAS configurations", "correct the findings above, and check again");
        }
    }

    private void notApplied(String reason) {
        findings.warns("a stored value would not be applied: " + reason + "; use config:set or config:unset");
    }

    private void directories(NodeConfig config, Settings settings) {
        if (arguments.isFromKafka
                && Files.notExists(config.metadataLogDir().resolve(MetaPropertiesEnsemble.META_PROPERTIES_NAME))) {
            findings.stops(
                    "directory=" + config.metadataLogDir()
                            + " has no meta.properties, so Gregor would not find Kafka's data",
                    "check on the Kafka node's machine, or correct log.dirs");
            return;
        }
        try {
            clusterId = LogDirectories.inspect(config, settings).orElse("");
            findings.fine(
                    clusterId.isEmpty()
                            ? "log directories are empty: the start formats them for a new cluster"
                            : "log directories belong to node.id=" + config.nodeId() + " of cluster.id=" + clusterId);
        } catch (InvalidSettingsException | StorageFaultException refusal) {
            findings.stops(findings.reason(refusal), "");
        }
    }

    private MetadataImage metadata(NodeConfig config) {
        Path folder = config.metadataLogDir().resolve(Topic.CLUSTER_METADATA_TOPIC_PARTITION.toString());
        return arguments.isFromKafka ? metadataOfKafka(folder, config) : brokerConfigs(folder, config);
    }

    private MetadataImage brokerConfigs(Path folder, NodeConfig config) {
        try {
            Optional<StoredMetadata> stored = Files.notExists(folder)
                    ? Optional.empty()
                    : Optional.of(StoredMetadata.brokerConfigs(folder, findings));
            quorum(config, stored.map(StoredMetadata::voters).filter(voters -> !voters.isEmpty()));
            return stored.map(StoredMetadata::image).orElse(MetadataImage.EMPTY);
        } catch (IOException | RuntimeException unreadable) {
            findings.failed(
                    "the stored listeners in directory=" + folder + ": " + findings.reason(unreadable),
                    "check again, as the node's user");
            return MetadataImage.EMPTY;
        }
    }

    private void quorum(NodeConfig config, Optional<VoterSet> stored) {
        QuorumObstacles obstacles = new QuorumObstacles(
                config,
                stored.orElseGet(() -> VoterSet.fromInetSocketAddresses(
                        config.controllerListeners().getFirst(),
                        QuorumConfig.parseVoterConnections(new QuorumConfig(config.values()).voters()))));
        obstacles.scram().ifPresent(line -> findings.stops(line, ""));
        obstacles.missingListener().ifPresent(line -> findings.stops(line, ""));
        obstacles.otherAddresses().ifPresent(findings::warns);
    }

    private MetadataImage metadataOfKafka(Path folder, NodeConfig config) {
        String part = "dynamic configs, metadata.version and topics: ";
        if (Files.notExists(folder)) {
            findings.unchecked(part + folder + " does not exist", "");
            return MetadataImage.EMPTY;
        }
        progress.println("reading " + folder);
        try {
            StoredMetadata stored = StoredMetadata.all(folder);
            stored.checkFeatures(config, findings);
            return stored.image();
        } catch (MetadataParseException unknown) {
            findings.stops(
                    folder + " has a record that Apache Kafka " + AppInfoParser.getVersion() + " does not know: "
                            + findings.reason(unknown),
                    "a newer or another Kafka wrote it; copy the topics to a new cluster instead");
        } catch (IOException | RuntimeException unreadable) {
            findings.failed(part + findings.reason(unreadable), "check again, as the node's user");
        }
        return MetadataImage.EMPTY;
    }

    private void surroundings() {
        LaunchDifferences.find(launch, environment, home, findings);
        if (arguments.pid == null) {
            findings.unchecked(
                    "the options and overrides of Kafka's process; this shell's variables were read instead",
                    "add --pid PID, which pgrep -f kafka.Kafka shows");
        }
        if (arguments.bootstrapServer == null) {
            findings.unchecked(
                    "which groups and transactional producers there are", "add --bootstrap-server HOST:PORT");
        } else {
            progress.println("asking " + arguments.bootstrapServer);
            RunningCluster.ask(
                    arguments.bootstrapServer, arguments.commandConfig, clusterId, inEffect, launch, findings);
        }
    }
}
