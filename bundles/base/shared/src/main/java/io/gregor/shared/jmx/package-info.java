/** Registers MBeans with the JVM's server. */
@NullMarked
package io.gregor.shared.jmx;

import org.jspecify.annotations.NullMarked;
