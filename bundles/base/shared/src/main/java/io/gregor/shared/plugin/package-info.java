/** For the users of a service whose class a configuration key names. Making it belongs in {@code plugins}. */
@NullMarked
package io.gregor.shared.plugin;

import org.jspecify.annotations.NullMarked;
