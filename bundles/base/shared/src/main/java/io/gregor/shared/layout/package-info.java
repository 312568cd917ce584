/** How a topic's settings store the layout of its keys and values. Uses only the public API. */
@NullMarked
package io.gregor.shared.layout;

import org.jspecify.annotations.NullMarked;
