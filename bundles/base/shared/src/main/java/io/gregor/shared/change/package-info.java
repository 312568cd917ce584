/** For the parts that apply dynamic settings: combines their changes, and checks the sizes of thread pools. */
@NullMarked
package io.gregor.shared.change;

import org.jspecify.annotations.NullMarked;
