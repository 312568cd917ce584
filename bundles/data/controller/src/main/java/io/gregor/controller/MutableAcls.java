package io.gregor.controller;

import io.gregor.internal.node.Configurations;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.server.authorizer.Authorizer;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** Lets authorizers that store their ACLs in the metadata change them through this controller. Immutable. */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = MutableAcls.class)
public final class MutableAcls {
    private final Controller controller;

    /** Uses this controller as the ACL mutator. */
    @Activate
    public MutableAcls(@Reference Controller controller) {
        this.controller = controller;
    }

    /** Receives every authorizer, and ignores those that store their rules outside the metadata. */
    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindAuthorizer(Authorizer authorizer) {
        if (authorizer instanceof ClusterMetadataAuthorizer metadataAuthorizer) {
            metadataAuthorizer.setAclMutator(controller);
        }
    }

    /** Does nothing: an unregistered authorizer receives no more ACL changes. */
    void unbindAuthorizer(Authorizer authorizer) {}
}
