/** What a broker adds to the Produce requests of its plugins, for the leader. */
@NullMarked
package io.gregor.shared.produce;

import org.jspecify.annotations.NullMarked;
