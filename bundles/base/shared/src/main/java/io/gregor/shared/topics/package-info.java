/** What plugins have to do with topics: their settings as the metadata stores them, and the patterns of filters. */
@NullMarked
package io.gregor.shared.topics;

import org.jspecify.annotations.NullMarked;
