package io.gregor.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.dispatch.TopicGuards;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeReference;
import io.gregor.testing.FakeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class CallerRulesTest {
    private static final RequestContext CALLER = FakeRequest.context(10_000, 0, "PLAINTEXT");

    private final Map<ServiceReference<?>, Object> services = new HashMap<>();
    private final CallerRules rules = new CallerRules(
            Fake.of(BundleContext.class, (proxy, method, arguments) -> switch (method.getName()) {
                case "getServiceReferences" ->
                    services.keySet().stream()
                            .filter(one -> ((Class<?>) arguments[0]).isInstance(services.get(one)))
                            .toList();
                case "getService" -> services.get(arguments[0]);
                default -> true;
            }),
            () -> MetadataImage.EMPTY);

    @Test
    void nothingIsAllowedBeforeThereIsAuthorization() {
        assertThatThrownBy(() -> rules.authorize(CALLER, AclOperation.READ, "t"))
                .isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void authorizerCanAskForTheTypeOfANewApi() {
        List<Integer> types = new ArrayList<>();
        add(
                Fake.of(
                        Authorization.class,
                        (proxy, method, arguments) -> types.add(((RequestContext) arguments[0]).requestType())),
                Map.of());

        rules.authorize(CALLER, AclOperation.WRITE, "t");
        rules.isAllowed(CALLER, AclOperation.READ, ResourceType.GROUP, "g");

        assertThat(types).containsExactly(0, 3);
    }

    @Test
    void everyTopicIsGuardedWhileDispatchIsAbsent() {
        assertThat(rules.filter(CALLER, AclOperation.READ, "t")).isPresent();
        assertThatThrownBy(() -> rules.requireNoRequestFilter(CALLER, AclOperation.READ, "t"))
                .hasMessageContaining("dispatch is stopped");
    }

    @Test
    void guardOfEitherDispatchCountsDuringAnUpdate() {
        add(Fake.of(TopicGuards.class, (proxy, method, arguments) -> Optional.empty()), Map.of());
        assertThat(rules.filter(CALLER, AclOperation.READ, "t")).isEmpty();

        add(Fake.of(TopicGuards.class, Map.of("recordFilter", Optional.of("mask"))), Map.of());

        assertThat(rules.filter(CALLER, AclOperation.READ, "t")).contains("mask");
    }

    @Test
    void throttleTimeIsBounded() {
        List<Object> times = new ArrayList<>();
        add(Fake.of(ClientQuotas.class, (proxy, method, arguments) -> times.add(arguments[1])), Map.of());

        rules.throttle(CALLER, Duration.ZERO);
        rules.throttle(CALLER, Duration.ofSeconds(Long.MAX_VALUE));

        assertThat(times).containsExactly(30_000);
        assertThatThrownBy(() -> rules.throttle(CALLER, Duration.ofMillis(-1))).hasMessageContaining("must be >= 0");
    }

    private void add(Object service, Map<String, Object> properties) {
        services.put(new FakeReference<>(services.size(), 0, properties), service);
    }
}
