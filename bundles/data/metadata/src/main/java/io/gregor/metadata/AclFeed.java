package io.gregor.metadata;

import io.gregor.internal.node.NodeConfig;
import io.gregor.metadata.internal.AclPublishers;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.server.authorizer.Authorizer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * Tracks the authorizers that use the ACLs in the metadata, such as Kafka's StandardAuthorizer, and publishes the ACLs
 * to them. Shared: any thread.
 */
@Component(service = AclFeed.class)
public final class AclFeed {
    private final AclPublishers authorizers;

    /** Starts without authorizers. */
    @Activate
    public AclFeed(@Reference NodeConfig config, @Reference CountedHealth health) {
        authorizers = new AclPublishers(config.nodeId(), health.publishing());
    }

    /** Receives every authorizer, and ignores those that store their rules outside the metadata. */
    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindAuthorizer(Authorizer authorizer) {
        if (authorizer instanceof ClusterMetadataAuthorizer metadataAuthorizer) {
            authorizers.add(metadataAuthorizer);
        }
    }

    void unbindAuthorizer(Authorizer authorizer) {
        if (authorizer instanceof ClusterMetadataAuthorizer metadataAuthorizer) {
            authorizers.remove(metadataAuthorizer);
        }
    }

    /** Returns the ACL publisher. It must run before any publisher that makes a change visible to clients. */
    AclPublishers publisher() {
        return authorizers;
    }
}
