/**
 * The certificates in use, the check of a listener, and the handover between SASL authenticators. The protocols
 * themselves belong in the security bundles.
 */
@Export
@NullMarked
package io.gregor.internal.security;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
