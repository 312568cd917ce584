package io.gregor.tools.format;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.DefaultFile;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.node.internal.directory.AutoFormat;
import io.gregor.node.internal.directory.DirectoryContent;
import io.gregor.node.internal.directory.HomeIdentity;
import io.gregor.node.internal.directory.LogDirectories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.metadata.storage.FormatterException;
import org.apache.kafka.raft.DynamicVoters;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.config.ServerConfigs;

/** Runs the subcommands of {@code gregor format}. Owned by the main thread. */
final class StorageCommands {
    private StorageCommands() {}

    /** Runs one task and returns the exit status. */
    static int run(FormatArguments arguments, PrintStream out) throws Exception {
        switch (arguments.task) {
            case HELP -> out.print(FormatArguments.USAGE);
            case RANDOM_UUID -> out.println(Uuid.randomUuid());
            case INFO -> {
                return StorageReport.print(config(arguments), out);
            }
            case FORMAT -> format(arguments, config(arguments), out);
        }
        return 0;
    }

    private static NodeConfig config(FormatArguments arguments) {
        Path home =
                Path.of(System.getProperty("gregor.home", "")).toAbsolutePath().normalize();
        Path file = arguments.config;
        if (file == null) {
            file = DefaultFile.path();
        }
        return ConfigParser.read(Settings.read(file, arguments.overrides).provided(), home);
    }

    private static void format(FormatArguments arguments, NodeConfig config, PrintStream out) throws Exception {
        Formatter formatter = AutoFormat.formatter(config, out)
                .setClusterId(String.valueOf(arguments.clusterId))
                .setIgnoreFormatted(arguments.isIgnoreFormatted || arguments.isUnattended);
        if (arguments.releaseVersion != null) {
            formatter.setReleaseVersion(release(config, arguments.releaseVersion));
        }
        for (String feature : arguments.features) {
            setFeature(formatter, feature);
        }
        setControllers(arguments, config, formatter);
        List<String> credentials = ScramArguments.read(arguments.scram);
        Optional<HomeIdentity> remembered = HomeIdentity.read(config.home());
        FormatRisks risks = new FormatRisks(config);
        if (arguments.isUnattended) {
            risks.requireNone();
        }
        boolean isKnownCluster =
                remembered.map(HomeIdentity::clusterId).equals(Optional.ofNullable(arguments.clusterId));
        Optional<String> warning = risks.warning(arguments, isKnownCluster);
        AutoFormat.requireWritable(config);
        if (credentials.isEmpty()) {
            formatter.run();
        } else {
            formatWithCredentials(formatter.setScramArguments(credentials), credentials, config, out);
        }
        warning.ifPresent(out::println);
        remembered.ifPresent(previous -> changeCluster(config, previous, String.valueOf(arguments.clusterId), out));
    }

    /** Formatting with another cluster id is on purpose, so the home follows. */
    private static void changeCluster(NodeConfig config, HomeIdentity previous, String clusterId, PrintStream out) {
        if (previous.clusterId().equals(clusterId)) {
            return;
        }
        Map<Path, Uuid> ids = new HashMap<>();
        for (String name : LogDirectories.sorted(config)) {
            Path directory = Path.of(name);
            try {
                DirectoryContent.parse(DirectoryContent.metaFile(directory))
                        .directoryId()
                        .ifPresent(id -> ids.put(directory, id));
            } catch (IOException | RuntimeException failed) {
                // The formatter has reported and skipped this directory.
            }
        }
        new HomeIdentity(clusterId, Map.copyOf(ids)).write(config.home());
        out.println(
                "home=" + config.home() + " now has cluster.id=" + clusterId + " instead of " + previous.clusterId());
    }

    private static void formatWithCredentials(
            Formatter formatter, List<String> credentials, NodeConfig config, PrintStream out) throws Exception {
        if (!config.roles().contains(Role.CONTROLLER)) {
            out.println("--add-scram does nothing here: credentials are stored by controllers, and process.roles="
                    + List.copyOf(config.roles()) + " has none");
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try {
            formatter
                    .setPrintStream(new PrintStream(output, true, StandardCharsets.UTF_8))
                    .run();
        } catch (FormatterException refused) {
            throw ScramArguments.repeats(String.valueOf(refused.getMessage()), credentials)
                    ? ScramArguments.refusal()
                    : refused;
        } finally {
            ScramArguments.withoutCredentials(output.toString(StandardCharsets.UTF_8))
                    .forEach(out::println);
        }
    }

    private static MetadataVersion release(NodeConfig config, String version) {
        try {
            return MetadataVersion.fromVersionString(
                    version, config.values().getBoolean(ServerConfigs.UNSTABLE_FEATURE_VERSIONS_ENABLE_CONFIG));
        } catch (IllegalArgumentException unknown) {
            throw new InvalidSettingsException("--release-version " + version + " is not known: the newest is "
                    + MetadataVersion.LATEST_PRODUCTION + ", the oldest " + MetadataVersion.MINIMUM_VERSION);
        }
    }

    private static void setFeature(Formatter formatter, String feature) {
        int equals = feature.indexOf('=');
        try {
            if (equals > 0) {
                formatter.setFeatureLevel(
                        feature.substring(0, equals).strip(),
                        Short.valueOf(feature.substring(equals + 1).strip()));
                return;
            }
        } catch (NumberFormatException noLevel) {
            // The message below says what is right for both mistakes.
        }
        throw new InvalidSettingsException(
                "--feature " + feature + " must be NAME=LEVEL with a number, for example kraft.version=1");
    }

    private static void setControllers(FormatArguments arguments, NodeConfig config, Formatter formatter) {
        boolean isDynamic = new QuorumConfig(config.values()).voters().isEmpty();
        boolean isController = config.roles().contains(Role.CONTROLLER);
        String named = arguments.initialControllers;
        if (!isDynamic && (named != null || arguments.isStandalone)) {
            throw new InvalidSettingsException("--standalone and --initial-controllers are for a dynamic quorum: remove"
                    + " controller.quorum.voters and set controller.quorum.bootstrap.servers, or leave the option out");
        }
        if (named != null) {
            formatter.setInitialControllers(DynamicVoters.parse(named));
        }
        if (arguments.isStandalone) {
            if (!isController) {
                throw new InvalidSettingsException("--standalone is for a controller, and process.roles="
                        + List.copyOf(config.roles()) + " has none");
            }
            formatter.setInitialControllers(AutoFormat.ownVoters(config));
        }
        if (isDynamic
                && isController
                && !arguments.isNoInitialControllers
                && formatter.initialVoters().isEmpty()) {
            throw new InvalidSettingsException(
                    "controller.quorum.voters is not set, so one of --standalone, --initial-controllers"
                            + " and --no-initial-controllers must be given");
        }
    }
}
