/**
 * Makes Apache Kafka's libraries usable as a bundle. The packages below have the subclasses and adapters that Kafka's
 * objects keep for their whole life. They know no type of Gregor's other bundles.
 */
@NullMarked
package io.gregor.engine;

import org.jspecify.annotations.NullMarked;
