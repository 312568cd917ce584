/**
 * Measures Gregor and Kafka side by side, as clusters of one node or of three. The nodes are processes of their own and are seen only from outside: through their sockets, their files and Linux's {@code /proc}.
 */
package io.gregor.benchmarks.cluster;
