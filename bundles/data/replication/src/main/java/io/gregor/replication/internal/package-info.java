/**
 * Joins the parts of replication and applies metadata changes to them. Start at {@code ReplicaManager}. Log files
 * belong to the storage bundle, requests and responses to the handlers.
 */
@NullMarked
package io.gregor.replication.internal;

import org.jspecify.annotations.NullMarked;
