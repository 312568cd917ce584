/**
 * The components of the metadata bundle: Raft, the metadata feed, channels to the controller and to brokers, and the
 * handlers of the Raft APIs. Those handlers are here so that they respond until the node has left the quorum.
 */
@NullMarked
package io.gregor.metadata;

import org.jspecify.annotations.NullMarked;
