/** Rollouts of a handler with its library and its values, and the clients that watch which version serves. */
package io.gregor.itest.plugins.recorded;
