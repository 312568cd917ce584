/** The settings that plugins have on topics, as the metadata stores them. */
@NullMarked
package io.gregor.shared.topics;

import org.jspecify.annotations.NullMarked;
