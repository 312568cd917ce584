/** Gregor's configuration keys, and groups of Kafka's. Parsing a node's settings belongs in {@code node}. */
@NullMarked
package io.gregor.shared.keys;

import org.jspecify.annotations.NullMarked;
