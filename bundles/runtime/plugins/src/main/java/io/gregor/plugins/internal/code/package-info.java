/** Loads the classes of one plugin, from a bundle or from plain jars, and weaves them. Nothing here checks or installs a jar. */
@NullMarked
package io.gregor.plugins.internal.code;

import org.jspecify.annotations.NullMarked;
