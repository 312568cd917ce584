/** Shows Gregor's own MBeans in Yammer's registry, of which the process has one. */
@NullMarked
package io.gregor.engine.metrics;

import org.jspecify.annotations.NullMarked;
