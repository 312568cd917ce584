package io.gregor.internal.handover;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;

class LastingServicesTest {
    private final List<Object> registered = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Handover handover = new Handover(() -> true, fake(BundleContext.class, (self, method, arguments) -> {
        registered.add(arguments[1]);
        int number = registered.size();
        events.add("register " + number);
        return fake(ServiceRegistration.class, (registration, call, none) -> events.add(call.getName() + " " + number));
    }));

    @Test
    void theUsersOfAnOfferedServiceReachTheSuccessorWithoutANewRegistration() {
        handover.services("owner").offer(IntSupplier.class, () -> 1, Map.of());

        handover.services("owner").offer(IntSupplier.class, () -> 2, Map.of());

        assertThat(events).containsExactly("register 1");
        assertThat(((IntSupplier) registered.get(0)).getAsInt()).isEqualTo(2);
    }

    @Test
    void anUpdateTellsTheUsersAndLeavesNoMomentWithoutTheirService() {
        handover.services("owner").offer(IntSupplier.class, () -> 1, Map.of());
        handover.services("owner").update(IntSupplier.class, () -> 2, Map.of());

        assertThat(events).containsExactly("register 1", "setProperties 1");
        assertThat(((IntSupplier) registered.get(0)).getAsInt()).isEqualTo(2);
    }

    @Test
    void renewsOnlyWhatThisOwnerHasOffered() {
        handover.services("owner").offer(IntSupplier.class, () -> 1, Map.of());

        handover.services("owner").renew(IntSupplier.class, () -> 2);
        handover.services("other").renew(IntSupplier.class, () -> 3);

        assertThat(events).containsExactly("register 1");
        assertThat(((IntSupplier) registered.get(0)).getAsInt()).isEqualTo(2);
    }

    @Test
    void anObjectIsRegisteredBeforeThePreviousOneGoes() {
        handover.services("owner").register(String.class, "first", Map.of());

        handover.services("owner").register(String.class, "second", Map.of());

        assertThat(registered).containsExactly("first", "second");
        assertThat(events).containsExactly("register 1", "register 2", "unregister 1");
    }

    @Test
    void closesTheNewestFirstAndOnlyOnce() {
        LastingServices services = handover.services("owner");
        services.register(String.class, "first", Map.of());
        services.offer(IntSupplier.class, () -> 1, Map.of());

        services.close();
        services.close();

        assertThat(events).containsExactly("register 1", "register 2", "unregister 2", "unregister 1");
    }

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
