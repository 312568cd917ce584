/** The long run that measures what clients see of each live change in a cluster. Single nodes are tested elsewhere. */
package io.gregor.itest.longrun.change;
