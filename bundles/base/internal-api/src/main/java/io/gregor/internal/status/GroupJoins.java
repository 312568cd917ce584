package io.gregor.internal.status;

import java.util.Collection;

/**
 * Learns of the members that join a group. The status needs that, because a consumer that crashes at once may never be
 * a member when somebody looks. Shared: any thread.
 */
public interface GroupJoins {
    /** Notes that a client, which may do so, joins the group to read these topics. It does not block. */
    void joined(String group, Collection<String> topics);
}
