package io.gregor.testing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Map;

/** Creates stubs of large interfaces, for tests that need only a few of their methods. Immutable. */
public final class Fake {
    private Fake() {}

    /** Creates a stub that passes every call to the given handler. */
    public static <T> T of(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    /** Creates a stub that returns a fixed value for each method name. Any other call fails the test. */
    public static <T> T of(Class<T> type, Map<String, ?> answers) {
        return of(type, (proxy, method, arguments) -> {
            if (!answers.containsKey(method.getName())) {
                throw unexpected(method.getName());
            }
            return answers.get(method.getName());
        });
    }

    /** Returns the error to throw for a call that a stub does not expect. */
    public static AssertionError unexpected(String call) {
        return new AssertionError("unexpected call: " + call);
    }
}
