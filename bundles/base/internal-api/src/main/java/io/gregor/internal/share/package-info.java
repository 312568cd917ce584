/** The service through which request handlers use the share partitions of this broker (KIP-932). */
@Export
@NullMarked
package io.gregor.internal.share;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
