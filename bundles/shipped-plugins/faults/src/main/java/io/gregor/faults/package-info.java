/** The plugin {@code faults}: it harms chosen requests on purpose, for a limited time. */
@NullMarked
package io.gregor.faults;

import org.jspecify.annotations.NullMarked;
