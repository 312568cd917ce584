/**
 * The services through which plugins, dispatch, node and shell exchange the serving states, metrics and classes of
 * plugin bundles. Deployment logic belongs in the {@code plugins} bundle.
 */
@Export
@NullMarked
package io.gregor.internal.plugin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
