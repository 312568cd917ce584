/**
 * Reads, parses and validates settings, for the start and for dynamic changes. {@code ConfigParser} is the entry
 * point. Depends on no other package of this bundle.
 */
@NullMarked
package io.gregor.node.internal.config;

import org.jspecify.annotations.NullMarked;
