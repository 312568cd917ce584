/** Makes a bundle of one Java file, with the JDK's compiler and bnd. Nothing of this runs in a node's JVM. */
@NullMarked
package io.gregor.compiler;

import org.jspecify.annotations.NullMarked;
