/**
 * Judges a new bundle by the request counters of this node: {@code TrialJudge} a plugin on trial, and
 * {@code NewBundleJudge} the bundles of an update. Both apply the {@code FailureRule}. Comparing a node with its peers
 * belongs in the bundle {@code cluster}.
 */
@NullMarked
package io.gregor.plugins.internal.judge;

import org.jspecify.annotations.NullMarked;
