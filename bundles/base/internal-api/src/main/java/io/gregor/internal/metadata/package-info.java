/**
 * Access to the cluster metadata: the feed of changes, the metadata that handlers read, fault handlers, quorum
 * membership, and channels to the controller and to brokers. Raft and the loader belong in the metadata bundle.
 */
@Export
@NullMarked
package io.gregor.internal.metadata;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
