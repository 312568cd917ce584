/** Remembers how clients have got in, and judges whether they would get in again. */
@NullMarked
package io.gregor.transport.internal.login;

import org.jspecify.annotations.NullMarked;
