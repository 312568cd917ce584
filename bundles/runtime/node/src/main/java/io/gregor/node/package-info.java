/**
 * The components that start first and give the other bundles the node's configuration and identity. Their
 * implementation is in the packages below {@code internal}.
 */
@NullMarked
package io.gregor.node;

import org.jspecify.annotations.NullMarked;
