/** One run from its options to its report. */
package io.gregor.itest.faults.run;
