/**
 * The component for the share partitions that this broker leads (KIP-932). The implementation is in {@code internal}.
 */
@NullMarked
package io.gregor.share;

import org.jspecify.annotations.NullMarked;
