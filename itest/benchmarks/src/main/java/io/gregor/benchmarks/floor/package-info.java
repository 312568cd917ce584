/** A server that does only the work that no broker can avoid, to measure how low a figure can go. */
package io.gregor.benchmarks.floor;
