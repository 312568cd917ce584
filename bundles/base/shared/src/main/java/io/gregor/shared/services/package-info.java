/** Registers and ranks OSGi services that end with their component. Those that stay are {@code LastingServices}. */
@NullMarked
package io.gregor.shared.services;

import org.jspecify.annotations.NullMarked;
