/** The checker of the fault harness. It is told what clients saw, and does no network I/O itself (decision 027). */
package io.gregor.itest.faults.check;
