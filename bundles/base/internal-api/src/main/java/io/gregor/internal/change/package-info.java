/**
 * Dynamic configuration: the service that changes settings, the interface of the parts that apply them, and the
 * journal. Everything here runs on the reconfiguration thread unless it says otherwise.
 */
@Export
@NullMarked
package io.gregor.internal.change;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
