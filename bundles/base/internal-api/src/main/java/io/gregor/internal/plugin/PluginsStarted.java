package io.gregor.internal.plugin;

/**
 * A marker service: every plugin that was in {@code deploy/} at startup has started, unless it cannot. Listeners take
 * requests only after it is registered, so no request bypasses a filter or an authorizer that is still starting. The
 * {@code plugins} bundle keeps it registered until the node stops.
 */
public interface PluginsStarted {}
