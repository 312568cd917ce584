/** A client of the echo API that needs only the JDK. The broker does not use it. */
@NullMarked
package io.gregor.example.echo.client;

import org.jspecify.annotations.NullMarked;
