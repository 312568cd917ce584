package io.gregor.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Handlers and wrappers built against versions 1.0 and 1.1 of the package work with each other. */
@SuppressWarnings("deprecation")
class RequestTest {
    private final AtomicInteger runs = new AtomicInteger();
    private final Request request = overriding("onForceComplete", Runnable::run);

    @Test
    void whenHurriedCallsOnForceComplete() {
        request.whenHurried(runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }

    @Test
    void onForceCompletePassesThroughWrappersThatOverrideOnlyWhenHurried() {
        Request inner = overriding("whenHurried", request::whenHurried);
        Request middle = overriding("onForceComplete", inner::onForceComplete);
        Request outer = overriding("whenHurried", middle::whenHurried);

        outer.onForceComplete(runs::incrementAndGet);

        assertThat(runs).hasValue(1);
    }

    @Test
    void implementationThatOverridesNeitherIgnoresTheWork() {
        Request plain = overriding("later", Runnable::run);

        plain.onForceComplete(runs::incrementAndGet);
        plain.whenHurried(runs::incrementAndGet);

        assertThat(runs).hasValue(0);
    }

    private static Request overriding(String name, Consumer<Runnable> body) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (!method.getName().equals(name)) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            body.accept((Runnable) arguments[0]);
            return null;
        };
        return (Request) Proxy.newProxyInstance(Request.class.getClassLoader(), new Class<?>[] {Request.class}, calls);
    }
}
