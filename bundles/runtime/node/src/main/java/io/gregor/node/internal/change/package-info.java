/**
 * Changes settings at run time. {@code Reconfiguration} prepares, stores and commits a change, {@code ChangeJournal}
 * records it, and {@code ChangeUndo} undoes it. Parsing and validation belong in {@code config}.
 */
@NullMarked
package io.gregor.node.internal.change;

import org.jspecify.annotations.NullMarked;
