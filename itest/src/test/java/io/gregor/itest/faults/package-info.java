/** What the parts of the fault harness know of each other. The parts are the subpackages, and {@code run} joins them. */
package io.gregor.itest.faults;
