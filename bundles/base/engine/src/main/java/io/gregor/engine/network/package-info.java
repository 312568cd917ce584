/** What Kafka's channels and registrations call, or keep while the bundle that drives them is replaced. */
@NullMarked
package io.gregor.engine.network;

import org.jspecify.annotations.NullMarked;
