/** What commands return, and its two forms: text and JSON. Knows no command. */
@NullMarked
package io.gregor.shell.internal.output;

import org.jspecify.annotations.NullMarked;
