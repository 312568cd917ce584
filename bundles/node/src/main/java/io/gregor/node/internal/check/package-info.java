/**
 * The steps of {@code gregor check}, which only read. A running node uses none of them, and the rules of a start do not
 * belong here.
 */
@NullMarked
package io.gregor.node.internal.check;

import org.jspecify.annotations.NullMarked;
