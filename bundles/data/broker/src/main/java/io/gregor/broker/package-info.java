/**
 * The components that run the broker role: registration with the controller, unfencing and controlled shutdown. Their
 * parts are in {@code internal}; request handlers are in other bundles.
 */
@NullMarked
package io.gregor.broker;

import org.jspecify.annotations.NullMarked;
