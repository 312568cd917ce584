/** Shows and changes the settings of brokers and controllers. */
@NullMarked
package io.gregor.shell.internal.config;

import org.jspecify.annotations.NullMarked;
