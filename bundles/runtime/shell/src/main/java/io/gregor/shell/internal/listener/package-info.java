/** Changes and compares the listeners of one node, or of all brokers. */
@NullMarked
package io.gregor.shell.internal.listener;

import org.jspecify.annotations.NullMarked;
