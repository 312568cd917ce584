/** The client with which plugins use their own cluster. It has no component. */
@NullMarked
package io.gregor.services.internal;

import org.jspecify.annotations.NullMarked;
