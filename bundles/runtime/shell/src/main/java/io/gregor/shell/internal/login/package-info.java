/** The clients that the nodes remember, and whether they would get in again. */
@NullMarked
package io.gregor.shell.internal.login;

import org.jspecify.annotations.NullMarked;
