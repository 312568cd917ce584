/**
 * The {@code PID.cfg} files in {@code deploy/}: how they are read, which values a plugin gets, and how those reach it
 * through Configuration Admin. {@code ConfiguredStart} is the entry point.
 */
@NullMarked
package io.gregor.plugins.internal.cfg;

import org.jspecify.annotations.NullMarked;
