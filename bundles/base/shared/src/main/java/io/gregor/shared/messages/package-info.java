/** Where Kafka's messages name topics. It holds no rule about a topic, and changes no request in flight. */
@NullMarked
package io.gregor.shared.messages;

import org.jspecify.annotations.NullMarked;
