/** Subscribes to the metadata, waits for it and asks it questions, mostly on the metadata loader thread. */
@NullMarked
package io.gregor.shared.metadata;

import org.jspecify.annotations.NullMarked;
