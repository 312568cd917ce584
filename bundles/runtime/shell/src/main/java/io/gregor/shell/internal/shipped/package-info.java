/** The plugins that come with the distribution, whether they are on or off. */
@NullMarked
package io.gregor.shell.internal.shipped;

import org.jspecify.annotations.NullMarked;
