/**
 * Logic behind the group handlers: coordinator lookup, protocol checks, group descriptions, share state requests and
 * the internal topics of streams groups.
 */
@NullMarked
package io.gregor.handlers.groups.internal;

import org.jspecify.annotations.NullMarked;
