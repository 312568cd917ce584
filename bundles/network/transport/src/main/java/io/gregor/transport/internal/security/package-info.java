/**
 * Drives the channel layer and the authenticator of a connection, and selects the services that provide them. It uses
 * no other package of the bundle. TLS and SASL themselves belong in their own bundles.
 */
@NullMarked
package io.gregor.transport.internal.security;

import org.jspecify.annotations.NullMarked;
