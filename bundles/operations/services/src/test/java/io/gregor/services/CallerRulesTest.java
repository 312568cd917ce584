package io.gregor.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.RequestFilter;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeReference;
import io.gregor.testing.FakeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class CallerRulesTest {
    private static final RequestContext CALLER = FakeRequest.context(10_000, 0, "PLAINTEXT");
    private static final RecordFilter ON_WRITE = new RecordFilter() {
        @Override
        public void filterWrite(WrittenRecords records) {}
    };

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
            topic -> topic.equals("guarded") ? Set.of("filter.check.mode") : Set.of("plugin.check.note"));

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
    void filterThatThisNodeLacksGuardsBothDirections() {
        assertThat(rules.filter(CALLER, AclOperation.READ, "guarded")).contains("check");
        assertThat(rules.filter(CALLER, AclOperation.WRITE, "guarded")).contains("check");
    }

    @ParameterizedTest
    @CsvSource({
        "WRITE,guarded,true",
        "WRITE,orders-eu,true",
        "WRITE,one,true",
        "WRITE,one-more,false",
        "READ,guarded,false"
    })
    void recordFilterGuardsItsTopicsInItsDirection(AclOperation operation, String topic, boolean isGuarded) {
        add(ON_WRITE, Map.of("filter.name", "check", "topic", new String[] {"orders*", "one"}));

        assertThat(rules.filter(CALLER, operation, topic).isPresent()).isEqualTo(isGuarded);
    }

    @ParameterizedTest
    @CsvSource({
        "api.key,1,true",
        "api.key,-1,true",
        "api.key,0,false",
        "filter.fails,open,false",
        "topic,t*,true",
        "topic,other,false",
        "principal,User:ANONYMOUS,true",
        "principal,User:bob,false",
        "role,controller,false"
    })
    void requestFilterGuardsIfItFailsClosed(String key, String value, boolean isGuarded) {
        Map<String, Object> properties = new HashMap<>(Map.of("api.key", new int[] {1}, "filter.fails", "closed"));
        properties.put(key, value);
        add(Fake.of(RequestFilter.class, Map.of()), properties);

        assertThat(rules.filter(CALLER, AclOperation.READ, "t").isPresent()).isEqualTo(isGuarded);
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
