/** The routes, the guards against foreign pages, and the files of the page. */
@NullMarked
package io.gregor.console.internal.web;

import org.jspecify.annotations.NullMarked;
