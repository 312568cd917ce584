/** The live changes that run beside the faults. Each waits for its effect on all nodes; none checks records. */
package io.gregor.itest.faults.changes;
