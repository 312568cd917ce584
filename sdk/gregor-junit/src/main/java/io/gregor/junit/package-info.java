/**
 * A cluster for the tests of an application; begin at {@link io.gregor.junit.GregorCluster}. It brings no class of Kafka
 * and no logging provider to the test, so the application may use any client.
 */
@NullMarked
package io.gregor.junit;

import org.jspecify.annotations.NullMarked;
