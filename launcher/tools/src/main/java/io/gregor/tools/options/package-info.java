/** The option parser of all tools. It knows no command. */
@NullMarked
package io.gregor.tools.options;

import org.jspecify.annotations.NullMarked;
