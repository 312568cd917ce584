/**
 * The loads of {@code itest/benchmarks/node}, their goals and their tables. How nodes are started, reached and read is in
 * the package {@code cluster}.
 */
package io.gregor.benchmarks.node;
