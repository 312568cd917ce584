package io.gregor.shell.internal.command;

/** The service type of a component whose {@link io.gregor.shell.internal.Command} methods are commands. */
public interface CommandSet {}
