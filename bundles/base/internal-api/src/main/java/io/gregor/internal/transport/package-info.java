/**
 * Services between transport and the other bundles: bound endpoints, their registration with the cluster, snapshots of
 * listeners and connections, and closing or relaying a connection. The path of a request does not belong here.
 */
@Export
@NullMarked
package io.gregor.internal.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
