/** An operator's mistakes as faults. Each has a whole cluster to itself, and leaves every record on some disk. */
package io.gregor.itest.faults.mistakes;
