/** Validates admin requests and builds their responses. No request state outlives its request. */
@NullMarked
package io.gregor.handlers.admin.internal;

import org.jspecify.annotations.NullMarked;
