/** The order in which a node leaves service. The steps themselves belong to the broker and the transport. */
@NullMarked
package io.gregor.shared.drain;

import org.jspecify.annotations.NullMarked;
