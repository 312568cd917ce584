/** The long runs about the cluster's record of plugins: with kills, with brokers that join, with forgeries, and beside release 0.4. */
package io.gregor.itest.longrun.rollouts;
