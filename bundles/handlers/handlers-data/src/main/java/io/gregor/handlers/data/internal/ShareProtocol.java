package io.gregor.handlers.data.internal;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.Collection;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.common.ShareVersion;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.jspecify.annotations.Nullable;

/** Validates and authorizes ShareFetch and ShareAcknowledge requests (KIP-932). Shared: any thread. */
public final class ShareProtocol {
    private static final int MEMBER_ID_MAX_LENGTH = 36;

    private final ServedMetadata metadata;
    private final Authorization authorization;

    /** The cluster's {@code share.version} in the metadata decides whether share groups are enabled. */
    public ShareProtocol(ServedMetadata metadata, Authorization authorization) {
        this.metadata = metadata;
        this.authorization = authorization;
    }

    /** Returns the session key of the requesting member, or throws the {@link ApiException} to respond with. */
    public ShareSessionKey member(RequestContext context, @Nullable String groupId, @Nullable String memberId) {
        short level =
                metadata.image().features().finalizedVersions().getOrDefault(ShareVersion.FEATURE_NAME, (short) 0);
        if (!ShareVersion.fromFeatureLevel(level).supportsShareGroups()) {
            throw Errors.UNSUPPORTED_VERSION.exception();
        }
        if (groupId == null) {
            throw invalid("Invalid group id in the request.");
        }
        if (!authorization.isAllowed(context, AclOperation.READ, ResourceType.GROUP, groupId)) {
            throw Errors.GROUP_AUTHORIZATION_FAILED.exception();
        }
        if (memberId == null || memberId.isEmpty() || memberId.length() > MEMBER_ID_MAX_LENGTH) {
            throw invalid("Invalid member id in the request.");
        }
        return new ShareSessionKey(groupId, memberId);
    }

    /** Returns the topics of these partitions that the principal may read. */
    public Set<String> readable(RequestContext context, Collection<TopicIdPartition> partitions) {
        return authorization.allowed(
                context, AclOperation.READ, ResourceType.TOPIC, partitions, TopicIdPartition::topic);
    }

    /** Creates an INVALID_REQUEST exception. */
    public static ApiException invalid(String why) {
        return Errors.INVALID_REQUEST.exception(why);
    }
}
