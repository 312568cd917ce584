/** The services for client quotas and replication throttles. The {@code quotas} bundle implements them. */
@Export
@NullMarked
package io.gregor.internal.quota;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
