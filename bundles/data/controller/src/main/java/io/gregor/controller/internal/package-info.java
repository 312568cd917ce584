/**
 * The parts of the controller components: assembly, registration, readiness, validation and logic that handlers share.
 */
@NullMarked
package io.gregor.controller.internal;

import org.jspecify.annotations.NullMarked;
