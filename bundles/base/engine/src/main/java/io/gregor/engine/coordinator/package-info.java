/** What Kafka's coordinators are built with: settings that can change, assignors, and the count of their heap. */
@NullMarked
package io.gregor.engine.coordinator;

import org.jspecify.annotations.NullMarked;
