/**
 * Puts a bundle into service in place of another. {@code BundleSwitch} is the way in; the other classes install, start,
 * check, drain and stop bundles for it. Which bundle should serve, and for how long, is decided in {@code deploy},
 * {@code trial} and {@code update}.
 */
@NullMarked
package io.gregor.plugins.internal.switching;

import org.jspecify.annotations.NullMarked;
