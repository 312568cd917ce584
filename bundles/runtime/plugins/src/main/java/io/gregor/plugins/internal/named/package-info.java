/**
 * Loads the classes that configuration keys name (authorizer, policies, metric reporters) from plugins, and registers
 * their instances as services. Nothing here installs or starts a bundle.
 */
@NullMarked
package io.gregor.plugins.internal.named;

import org.jspecify.annotations.NullMarked;
