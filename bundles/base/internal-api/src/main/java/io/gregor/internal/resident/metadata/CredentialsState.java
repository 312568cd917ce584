package io.gregor.internal.resident.metadata;

import java.util.List;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.security.CredentialProvider;
import org.apache.kafka.security.DelegationTokenManager;

/** The SCRAM credentials and delegation tokens, and the publishers that keep them current. Immutable; its parts are not. */
public record CredentialsState(
        CredentialProvider provider, DelegationTokenManager tokens, List<MetadataPublisher> publishers) {}
