/** An example plugin that adds an API: the handler of API key 10000. The package {@code client} has a client for it. */
@NullMarked
package io.gregor.example.echo;

import org.jspecify.annotations.NullMarked;
