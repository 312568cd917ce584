package io.gregor.transport.internal.limits;

import io.gregor.shared.metadata.MetadataSubscriber;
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
}
