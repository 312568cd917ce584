package io.gregor.internal.cluster;

import io.gregor.internal.node.Role;
import java.util.Set;

/**
 * A node as it is registered in the metadata. Immutable.
 *
 * @param id {@code node.id}
 * @param roles one or both
 * @param isLocal whether it is this node
 * @param isGregor whether it takes calls; see {@code GregorNodes}
 * @param isFenced whether it is a fenced broker, or this broker before its registration is known; the metadata does
 *     not tell whether a controller runs
 */
public record ClusterNode(int id, Set<Role> roles, boolean isLocal, boolean isGregor, boolean isFenced) {}
