/**
 * Helpers that several bundles use. bnd copies a package into each bundle that uses it, so an update replaces a helper
 * with its users. Each copy is a class of its own: a static field exists once for each bundle, and no object of these
 * classes may reach another bundle as its own type, or outlive its bundle.
 */
@NullMarked
package io.gregor.shared;

import org.jspecify.annotations.NullMarked;
