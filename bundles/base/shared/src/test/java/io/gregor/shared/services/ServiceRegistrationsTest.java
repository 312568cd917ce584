package io.gregor.shared.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.Role;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Dictionary;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

class ServiceRegistrationsTest {
    private final List<String> calls = new ArrayList<>();
    private final BundleContext context = fake(
            BundleContext.class, (proxy, method, arguments) -> register(arguments[1], (Dictionary<?, ?>) arguments[2]));

    @Test
    void unregistersEachServiceOnceInReverseOrder() {
        ServiceRegistrations services = new ServiceRegistrations(context);
        services.add(String.class, "a");
        services.add(String.class, "b");

        services.close();
        services.close();

        assertThat(calls).containsExactly("register a {}", "register b {}", "unregister b", "unregister a");
    }

    @Test
    void addsTheRoleToThePropertiesOfEachService() {
        ServiceRegistrations services = new ServiceRegistrations(context, Role.BROKER);

        services.add(String.class, "a", Map.of("view", "applied"));
        services.add(String.class, "b");

        assertThat(calls).containsExactly("register a {role=broker, view=applied}", "register b {role=broker}");
    }

    @Test
    void unregistersAServiceThatIsAddedAfterClose() {
        ServiceRegistrations services = new ServiceRegistrations(context);
        services.close();

        services.add(String.class, "late");

        assertThat(calls).containsExactly("register late {}", "unregister late");
    }

    private Object register(Object service, Dictionary<?, ?> properties) {
        calls.add("register " + service + " " + new TreeMap<>(FrameworkUtil.asMap(properties)));
        return fake(
                ServiceRegistration.class, (proxy, method, arguments) -> calls.add(method.getName() + " " + service));
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
