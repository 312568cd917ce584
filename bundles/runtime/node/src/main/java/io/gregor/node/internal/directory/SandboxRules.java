package io.gregor.node.internal.directory;

import static org.apache.kafka.raft.MetadataLogConfig.METADATA_LOG_DIR_CONFIG;
import static org.apache.kafka.server.config.ServerLogConfigs.LOG_DIRS_CONFIG;

import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.sandbox.UnitSandbox;
import java.nio.file.Path;

/** Refuses a home or a log directory that systemd would delete, or that the unit keeps from the node. Immutable. */
final class SandboxRules {
    private SandboxRules() {}

    static void check(NodeConfig config, Settings settings) {
        UnitSandbox sandbox = UnitSandbox.ofThisProcess();
        sandbox.whyUnfit(config.home()).ifPresent(reason -> {
            throw new InvalidSettingsException("home=" + config.home() + " " + reason + " (GREGOR_HOME or --home)");
        });
        config.logDirs().forEach(directory -> check(sandbox, directory, LOG_DIRS_CONFIG, settings));
        check(sandbox, config.metadataLogDir(), METADATA_LOG_DIR_CONFIG, settings);
    }

    private static void check(UnitSandbox sandbox, Path directory, String key, Settings settings) {
        sandbox.whyUnfit(directory).ifPresent(reason -> {
            throw settings.refusal(key, directory, reason);
        });
    }
}
