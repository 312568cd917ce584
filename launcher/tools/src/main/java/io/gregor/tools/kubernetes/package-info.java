/** The Jobs that the Helm chart runs before and after each change. */
@NullMarked
package io.gregor.tools.kubernetes;

import org.jspecify.annotations.NullMarked;
