/** Plugins that were written for Kafka's class path, and know nothing of OSGi. They run in the node. */
package io.gregor.itest.plugins.plain;
