/** What the shell offers to other bundles. */
@Export
@NullMarked
package io.gregor.internal.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
