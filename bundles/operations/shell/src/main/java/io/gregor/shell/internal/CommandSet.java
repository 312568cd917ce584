package io.gregor.shell.internal;

/** The service type of a component whose {@link io.gregor.shell.internal.Command} methods are commands. */
public interface CommandSet {}
