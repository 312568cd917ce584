/**
 * The components that run Kafka's group coordinator, share coordinator and share state persister on this broker. Their
 * adapters are in {@code internal}; their request handlers are in the handlers-groups bundle.
 */
@NullMarked
package io.gregor.groups;

import org.jspecify.annotations.NullMarked;
