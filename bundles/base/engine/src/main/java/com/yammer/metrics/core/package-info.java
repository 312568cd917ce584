/** A cheaper meter, and an adapter that needs Yammer's package-private constructors. */
package com.yammer.metrics.core;
