/**
 * The Declarative Services components that watch {@code deploy/} and offer plugins to other bundles. The logic is in
 * {@code internal}.
 */
@NullMarked
package io.gregor.plugins;

import org.jspecify.annotations.NullMarked;
