/** The services of the transactions bundle: coordinator, markers and verification. */
@Export
@NullMarked
package io.gregor.internal.transactions;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
