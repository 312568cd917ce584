package io.gregor.handlers.admin.internal;

/**
 * Identifies a config resource. Immutable.
 *
 * @param type the id of the resource type, which may be unknown
 * @param name the resource's name
 */
public record ConfigKey(byte type, String name) {}
