/** Has plugins check their settings on topics before the controller stores them. No handler belongs here. */
@NullMarked
package io.gregor.handlers.admin.plugin;

import org.jspecify.annotations.NullMarked;
