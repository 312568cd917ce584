/** What the node, the transport and the shell must agree on about a listener that cannot open. */
@NullMarked
package io.gregor.shared.listener;

import org.jspecify.annotations.NullMarked;
