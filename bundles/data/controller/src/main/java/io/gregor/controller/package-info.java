/**
 * The components of the controller role: the one that runs Kafka's quorum controller, and one handler for each API that
 * it serves. The handlers of the Raft APIs are in the metadata bundle.
 */
@NullMarked
package io.gregor.controller;

import org.jspecify.annotations.NullMarked;
