package io.gregor.shared.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;

class RankedServicesTest {
    private final RankedServices<Runnable> services = new RankedServices<>();

    @Test
    void prefersTheHighestRanking() {
        Runnable low = add(1, 0, 10, "a");
        Runnable high = add(2, 5, 11, "b");

        assertThat(services.first()).isSameAs(high);
        assertThat(services.all()).containsExactly(high, low);
    }

    @Test
    void prefersTheFirstNameAmongEqualsWhicheverCameFirst() {
        Runnable zebra = add(1, 0, 10, "zebra");
        Runnable alpha = add(2, 0, 11, "alpha");

        assertThat(services.all()).containsExactly(alpha, zebra);
    }

    @Test
    void prefersTheDistributionAndWhatReplacesItToAnEqualPlugin() {
        Runnable plugin = add(1, 0, 10, "alpha");
        Runnable replacement = add(2, 0, 11, "io.gregor.security-tls");
        Runnable own = new Thread();
        services.add(reference(3, 0, 12, "io.gregor.transport", "reference:file:/g/bundles/40/transport.jar"), own);

        assertThat(services.all()).containsExactly(replacement, own, plugin);
    }

    @Test
    void prefersTheNewestBundleOfAName() {
        add(1, 0, 10, "a");
        add(2, 0, 11, "b");
        Runnable newest = add(3, 0, 12, "a");

        assertThat(services.first()).isSameAs(newest);
    }

    @Test
    void anOlderBundleOfTheNameWithAHigherRankingStays() {
        Runnable previous = add(1, 5, 10, "a");
        add(2, 0, 12, "a");

        assertThat(services.first()).isSameAs(previous);
    }

    @Test
    void returnsToThePreviousWhenTheNewestLeaves() {
        Runnable previous = add(1, 0, 10, "a");
        add(3, 0, 12, "a");

        services.remove(reference(3, 0, 12, "a"));

        assertThat(services.first()).isSameAs(previous);
    }

    @Test
    void hasNoneWhenAllHaveLeft() {
        add(1, 0, 10, "a");

        services.remove(reference(1, 0, 10, "a"));

        assertThat(services.first()).isNull();
    }

    private Runnable add(long id, int ranking, long bundleId, String name) {
        Runnable service = new Thread();
        services.add(reference(id, ranking, bundleId, name), service);
        return service;
    }

    private static ServiceReference<Runnable> reference(long id, int ranking, long bundleId, String name) {
        return reference(id, ranking, bundleId, name, "plugin:" + name);
    }

    @SuppressWarnings("unchecked")
    private static ServiceReference<Runnable> reference(
            long id, int ranking, long bundleId, String name, String location) {
        Bundle bundle =
                proxy(Bundle.class, Map.of("getBundleId", bundleId, "getSymbolicName", name, "getLocation", location));
        return (ServiceReference<Runnable>) Proxy.newProxyInstance(
                RankedServicesTest.class.getClassLoader(),
                new Class<?>[] {ServiceReference.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "getBundle" -> bundle;
                    case "getProperty" -> arguments[0].equals("service.ranking") ? (Object) ranking : (Object) id;
                    case "hashCode" -> Long.hashCode(id);
                    case "equals" -> id(arguments[0]) == id;
                    default -> throw new AssertionError(method);
                });
    }

    private static long id(Object reference) {
        return (Long) ((ServiceReference<?>) reference).getProperty("service.id");
    }

    private static <T> T proxy(Class<T> type, Map<String, ?> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answers.get(method.getName())));
    }
}
