/**
 * Measures three Gregor nodes and three Kafka nodes side by side. The nodes are processes of their own and are seen only from outside: through their sockets, their files and Linux's {@code /proc}.
 */
package io.gregor.benchmarks.cluster;
