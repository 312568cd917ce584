/**
 * The socket server of a role: listeners, their acceptors, and changes of their settings at run time. It uses the other
 * internal packages, and none of them uses it. Reading and writing belong in {@code connection}.
 */
@NullMarked
package io.gregor.transport.internal.listener;

import org.jspecify.annotations.NullMarked;
