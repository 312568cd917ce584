/**
 * The services that dispatch offers to handlers and the shell (authorization, served APIs, routing of envelopes, the
 * state of queue, handlers and filters), and the ApiVersions responses for the transport. Only interfaces and values.
 */
@Export
@NullMarked
package io.gregor.internal.dispatch;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
