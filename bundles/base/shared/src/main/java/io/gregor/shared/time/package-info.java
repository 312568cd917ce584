/** Time limits that leave out a pause of the process. */
@NullMarked
package io.gregor.shared.time;

import org.jspecify.annotations.NullMarked;
