/**
 * The users of the operator's cluster: their clients, what a state file lets them read, and what they get. No step and no model of a
 * node belongs here.
 */
package io.gregor.itest.operator.users;
