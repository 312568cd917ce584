/**
 * What the woven code of plugins calls: their context class loader, and their share of the JVM's registries of JDBC
 * drivers, MBeans and native libraries. Every plugin sees this package, so its signatures name only types of the JDK.
 * The weaving itself belongs in the {@code plugins} bundle.
 */
@Export
@NullMarked
package io.gregor.internal.context;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
