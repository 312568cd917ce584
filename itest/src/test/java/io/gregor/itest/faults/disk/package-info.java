/** Faults of a node's disk, through the FUSE file system in {@code itest/faults/disk}. */
package io.gregor.itest.faults.disk;
