/**
 * What happens on a node, for an audit trail: offer a {@link io.gregor.api.events.NodeEventListener}. Requests of clients
 * are no events; a request filter sees those.
 */
@Export
@Version("1.0.0")
@NullMarked
package io.gregor.api.events;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
