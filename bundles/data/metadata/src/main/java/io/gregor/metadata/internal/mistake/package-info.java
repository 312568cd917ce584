/** Names the mistakes in the setup of a quorum, each once and with its way out. Nothing here sends a request. */
@NullMarked
package io.gregor.metadata.internal.mistake;

import org.jspecify.annotations.NullMarked;
