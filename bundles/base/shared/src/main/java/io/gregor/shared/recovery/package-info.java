/** The file that lists a broker's incomplete replicas. */
@NullMarked
package io.gregor.shared.recovery;

import org.jspecify.annotations.NullMarked;
