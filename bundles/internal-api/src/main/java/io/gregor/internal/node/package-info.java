/**
 * The node as other bundles see it.
 *
 * <p>Service interfaces and values: roles, configuration, identity, faults, log levels and readiness.
 *
 * <p>Shared classes, which any thread may call: {@link ServiceRegistrations} and {@link DeferredRegistration} register
 * services, {@link EngineThread} creates threads, {@link SecretKeys} and {@link SecretValues} hide secrets,
 * {@link ProviderReferences} keeps them out of public values. Only {@code DeferredRegistration} starts a thread itself.
 * No I/O belongs here.
 */
@Export
@NullMarked
package io.gregor.internal.node;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
