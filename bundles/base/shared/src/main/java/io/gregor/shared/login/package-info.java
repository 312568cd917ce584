/** Says in words which clients a change locks out. */
@NullMarked
package io.gregor.shared.login;

import org.jspecify.annotations.NullMarked;
