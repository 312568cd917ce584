package io.gregor.testsupport;

import io.gregor.launcher.EmbeddedNode;
import io.gregor.launcher.EmbeddedNode.Answer;
import java.util.regex.Pattern;

/**
 * The state of a plugin, as the node's shell reports it. Immutable.
 *
 * @param text the output of {@code plugin:show}, one paragraph per version; empty if the plugin is unknown
 * @param bundleId the id of its newest bundle; -1 if there is none
 */
record PluginState(String text, long bundleId) {
    private static final Pattern LIVE = Pattern.compile("(?m)^state\\s+live");
    private static final Pattern BROKEN = Pattern.compile("(?m)^state\\s+broken");

    static PluginState of(EmbeddedNode node, String name) {
        // The node knows a jar only by its file if it has refused it before reading the manifest.
        Answer ofFile = node.shell("plugin:show " + name + ".jar");
        Answer answer = ofFile.status() == 0 ? ofFile : node.shell("plugin:show " + name);
        return new PluginState(answer.status() == 0 ? answer.output() : "", node.newestBundle(name));
    }

    boolean isKnown() {
        return !text.isEmpty();
    }

    boolean isLive() {
        return LIVE.matcher(text).find();
    }

    boolean isBroken() {
        return BROKEN.matcher(text).find();
    }

    /** Whether the node has accepted or refused the jar that was deployed in the state {@code before}. */
    boolean isSettled(PluginState before) {
        return isBroken() ? !text.equals(before.text) : isLive() && bundleId > before.bundleId;
    }
}
