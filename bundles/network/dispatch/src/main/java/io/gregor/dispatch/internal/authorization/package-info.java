/**
 * Starts authorizer services, chooses the active one, and substitutes for it while it is missing. The handlers decide
 * which operations a request needs.
 */
@NullMarked
package io.gregor.dispatch.internal.authorization;

import org.jspecify.annotations.NullMarked;
