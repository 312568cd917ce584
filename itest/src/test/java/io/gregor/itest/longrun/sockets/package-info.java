/** Long runs for the memory that connections take outside the heap. */
package io.gregor.itest.longrun.sockets;
