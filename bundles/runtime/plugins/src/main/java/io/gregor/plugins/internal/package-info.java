/**
 * The deployer thread and its entry point, {@code Deployer}. It drives the packages {@code trial}, {@code deploy},
 * {@code named}, {@code code} and {@code jar}, which depend on each other in that order and never on this package.
 */
@NullMarked
package io.gregor.plugins.internal;

import org.jspecify.annotations.NullMarked;
