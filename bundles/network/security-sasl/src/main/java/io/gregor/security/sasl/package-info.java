/** The component that offers SASL authentication to listeners. The implementation is in {@code internal}. */
@NullMarked
package io.gregor.security.sasl;

import org.jspecify.annotations.NullMarked;
