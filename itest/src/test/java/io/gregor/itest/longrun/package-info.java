/**
 * The long runs on a cluster, which are started by hand: the kill loop and the rolling restart. Only the unit tests of
 * their checks run in every build.
 */
package io.gregor.itest.longrun;
