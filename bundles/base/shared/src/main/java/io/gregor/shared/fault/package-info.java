/** Looks into exceptions, and keeps them from ending a thread. */
@NullMarked
package io.gregor.shared.fault;

import org.jspecify.annotations.NullMarked;
