package io.gregor.handlers.admin.internal;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.node.LogLevels;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.secrets.PluginKeys;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The sources from which DescribeConfigs describes this node. Immutable.
 *
 * @param start the startup configuration
 * @param live the effective and the stored configuration
 * @param levels the log levels
 * @param isLive whether a change of a key takes effect without a restart
 * @param nodeKeys the keys of this node that plugins define
 * @param topicKeys the keys of topics that plugins define
 */
public record DescribedNode(
        NodeConfig start,
        LiveConfig live,
        LogLevels levels,
        Predicate<String> isLive,
        Supplier<PluginKeys> nodeKeys,
        Supplier<PluginKeys> topicKeys) {}
