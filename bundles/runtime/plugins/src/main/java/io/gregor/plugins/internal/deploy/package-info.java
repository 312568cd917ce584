/**
 * The jars in {@code deploy/}. {@code Deployment} installs them, and {@code VersionSelector} decides which version of
 * each plugin is to serve. Checks of the file are in {@code jar}, and the switch itself is in {@code switching}. This
 * package does not depend on {@code trial}.
 */
@NullMarked
package io.gregor.plugins.internal.deploy;

import org.jspecify.annotations.NullMarked;
