package io.gregor.controller;

import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.controller.Controller;

/** A controller with stubbed results for some methods. */
public final class FakeController {
    private final Map<String, Function<Object[], Object>> stubs = new HashMap<>();

    /** Completes calls of this method at once with the function's result for their arguments. */
    public FakeController on(String method, Function<Object[], Object> stub) {
        stubs.put(method, stub);
        return this;
    }

    /** Fails calls of this method. */
    public FakeController failing(String method, Throwable fault) {
        return on(method, arguments -> CompletableFuture.failedFuture(fault));
    }

    public Controller controller() {
        return (Controller) Proxy.newProxyInstance(
                Controller.class.getClassLoader(), new Class<?>[] {Controller.class}, (proxy, method, arguments) -> {
                    Function<Object[], Object> stub = stubs.get(method.getName());
                    if (stub == null) {
                        throw new UnsupportedOperationException(method.toString());
                    }
                    Object result = stub.apply(arguments);
                    return result instanceof CompletableFuture || method.getReturnType() != CompletableFuture.class
                            ? result
                            : CompletableFuture.completedFuture(result);
                });
    }
}
