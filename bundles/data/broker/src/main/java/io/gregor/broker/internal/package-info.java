/**
 * The parts of the broker components: the served metadata image, forwarding, automatic topic creation and producer ids.
 */
@NullMarked
package io.gregor.broker.internal;

import org.jspecify.annotations.NullMarked;
