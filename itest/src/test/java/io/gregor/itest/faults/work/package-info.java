/** The clients and probes of the fault harness. They tell the package {@code check} what they see. */
package io.gregor.itest.faults.work;
