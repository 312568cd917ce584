/** Builds Kafka's group and share coordinators and connects them to replicas, metadata, settings and authorization. */
@NullMarked
package io.gregor.groups.internal;

import org.jspecify.annotations.NullMarked;
