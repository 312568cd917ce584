/**
 * Runs a node as a process and talks to it from outside, whether it is Gregor or Apache Kafka. The kit needs only the JDK
 * and Kafka's client classes. It reads no system property, and knows no test framework and no path of this repository
 * (docs/design/tests.md). It is not a released API.
 */
@NullMarked
package io.gregor.testkit;

import org.jspecify.annotations.NullMarked;
