/**
 * The checks of a jar file before installation: ownership, completeness, manifest and signature. {@code JarIntake} runs
 * them. Nothing here installs or starts a bundle.
 */
@NullMarked
package io.gregor.plugins.internal.jar;

import org.jspecify.annotations.NullMarked;
