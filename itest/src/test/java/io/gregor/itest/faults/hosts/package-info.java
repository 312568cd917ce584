/** The hosts, their network and their nodes, and the faults of network and processes. */
package io.gregor.itest.faults.hosts;
