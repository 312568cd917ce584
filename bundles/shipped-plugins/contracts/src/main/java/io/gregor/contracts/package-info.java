/** Keeps records that break the contract of their topic out of it. */
@NullMarked
package io.gregor.contracts;

import org.jspecify.annotations.NullMarked;
