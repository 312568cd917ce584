/**
 * The rule language of the shipped plugins, for any plugin to embed.
 *
 * <p>A rule is a setting with a {@link io.gregor.rules.RuleJson} as its value. {@link io.gregor.rules.ClientSelector},
 * {@link io.gregor.rules.Names}, {@link io.gregor.rules.Durations} and {@link io.gregor.rules.Words} read its fields,
 * and a {@link io.gregor.rules.ClusterTally} counts whom it hits. {@link io.gregor.rules.Outcomes} finds those who keep
 * failing. A user's mistake is an {@link IllegalArgumentException}
 * with a message that a command can pass on as it is.
 *
 * <p>A node does not export this package. Copy it into your bundle with {@code -conditionalpackage: io.gregor.rules} in
 * {@code bnd.bnd}. It needs only the plugin API, and the packages of Kafka and Jackson that a node exports. Since each
 * bundle has its own copy, pass none of these types to another bundle.
 */
@NullMarked
package io.gregor.rules;

import org.jspecify.annotations.NullMarked;
