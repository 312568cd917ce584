/**
 * Service interfaces of the broker bundle: forwarding to the controller, automatic topic creation and producer ids. No
 * implementations belong here.
 */
@Export
@NullMarked
package io.gregor.internal.broker;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
