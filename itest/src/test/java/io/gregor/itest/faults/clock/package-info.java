/** Jumps of one process's wall clock, through libfaketime. The machine's clock is never touched. */
package io.gregor.itest.faults.clock;
