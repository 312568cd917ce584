/**
 * The extension points for a listener's security. A channel layer (plain, TLS) carries the bytes. An authenticator
 * (none, SASL) on top of it identifies the client. A security protocol combines one of each. A
 * {@link io.gregor.api.security.SaslMechanism} adds a way to log in to the SASL authenticator.
 */
@Export
@Version("2.2.0")
@NullMarked
package io.gregor.api.security;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
