/**
 * Trials (canary deployments): a plugin serves a share of the connections while its errors and latency are compared
 * with those of the previous handlers. The switch is in {@code switching}, and the limits are in {@code judge}.
 */
@NullMarked
package io.gregor.plugins.internal.trial;

import org.jspecify.annotations.NullMarked;
