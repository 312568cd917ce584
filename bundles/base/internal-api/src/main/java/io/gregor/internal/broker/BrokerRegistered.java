package io.gregor.internal.broker;

/**
 * A marker service: the applied metadata has the registration of this process. Earlier metadata can name this broker as
 * a leader in epochs that belong to its previous process, whose last records the logs may have lost.
 */
public interface BrokerRegistered {}
