/** The node's HTTP listeners, as other bundles see them. No handler belongs here. */
@Export
@NullMarked
package io.gregor.internal.http;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
