/**
 * The files that an operator writes: the syntax of the configuration file, and the content of {@code deploy/}. The
 * meaning of keys and values does not belong here.
 */
@NullMarked
package io.gregor.shared.properties;

import org.jspecify.annotations.NullMarked;
