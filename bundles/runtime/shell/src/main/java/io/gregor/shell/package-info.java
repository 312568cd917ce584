/**
 * The local console: a Unix socket that runs Gogo commands, and the commands that show and change a running node.
 * Commands read the view services of other bundles and submit changes to {@code LiveConfig}. Each returns a table or
 * details, which its runner prints as text or JSON.
 */
@NullMarked
package io.gregor.shell;

import org.jspecify.annotations.NullMarked;
