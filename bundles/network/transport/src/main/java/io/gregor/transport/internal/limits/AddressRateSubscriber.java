package io.gregor.transport.internal.limits;

import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.Role;
import io.gregor.shared.metadata.MetadataSubscriber;
import io.gregor.shared.metadata.MetadataSubscription;
import java.util.function.Consumer;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/** Reads the per-IP connection rate quotas from the metadata. Called on the metadata loader's thread. */
public final class AddressRateSubscriber implements MetadataSubscriber {
    private final Consumer<AddressRates> target;

    public AddressRateSubscriber(Consumer<AddressRates> target) {
        this.target = target;
    }

    @Override
    public void begin(MetadataDelta delta, MetadataImage image) {
        target.accept(AddressRates.of(image.clientQuotas()));
    }

    @Override
    public void follow(MetadataDelta delta, MetadataImage image) {
        if (delta.clientQuotasDelta() != null) {
            target.accept(AddressRates.of(image.clientQuotas()));
        }
    }

    /** Keeps the rates of a role up to date, until the caller closes the subscription. */
    public static MetadataSubscription subscribe(
            MetadataFeed feed, NodeFaults faults, Role role, ConnectionRateQuotas rates) {
        MetadataSubscription subscription = new MetadataSubscription(
                feed,
                faults,
                "connection rates of the " + role.property(),
                new AddressRateSubscriber(rates::ofAddresses));
        subscription.start(() -> {});
        return subscription;
    }
}
