/**
 * The Declarative Services components of the dispatch bundle, which takes frames from the transport and routes each
 * request to its handler. The implementation is in {@code internal}.
 */
@NullMarked
package io.gregor.dispatch;

import org.jspecify.annotations.NullMarked;
