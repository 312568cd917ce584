/**
 * Security types that several bundles share: the certificates in use, the handover between SASL authenticators, the
 * spelling of hosts and principals in ACLs, foreign protocols, and the rules for delegation token requests ({@link TokenRequests}). The
 * protocols themselves belong in the security bundles.
 */
@Export
@NullMarked
package io.gregor.internal.security;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
