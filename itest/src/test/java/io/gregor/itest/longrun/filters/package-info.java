/** Four client libraries against record filters. */
package io.gregor.itest.longrun.filters;
