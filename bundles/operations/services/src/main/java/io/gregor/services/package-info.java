/** Offers the services of {@code io.gregor.api.cluster}, and finds what they need in the framework. */
@NullMarked
package io.gregor.services;

import org.jspecify.annotations.NullMarked;
