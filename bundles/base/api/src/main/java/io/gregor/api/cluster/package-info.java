/**
 * Lets a plugin use its own cluster, with no address or password to configure. A plugin offers {@link
 * io.gregor.api.cluster.ClusterTask}, and gets the other types with {@code @Reference}. They are registered before the
 * listeners take requests, and stay while the node is updated.
 *
 * <p>Any thread may call them, and no method waits for the network. Results complete on a few threads that all plugins
 * share, so their callbacks must not block. A call before the broker is ready waits for it, and the broker waits for
 * its plugins: never wait for a result in {@code @Activate}.
 *
 * <p>A plugin acts as the broker's inter-broker principal. On a node without the broker role, only {@link
 * io.gregor.api.cluster.ClusterMetadata} and {@link io.gregor.api.cluster.Clients} work. The others fail with an
 * IllegalStateException, and no task runs.
 */
@Export
@Version("1.2.0")
@NullMarked
package io.gregor.api.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
