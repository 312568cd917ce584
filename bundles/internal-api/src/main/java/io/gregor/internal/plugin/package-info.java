/**
 * The services through which plugins, dispatch, node and shell exchange the serving states, metrics and classes of
 * plugin bundles. It also holds the shared classes {@code RankedServices}, {@code NamedService},
 * {@code DeployFolder} and {@code YammerViews}, which any thread may call. Deployment logic belongs in the
 * {@code plugins} bundle.
 */
@Export
@NullMarked
package io.gregor.internal.plugin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
