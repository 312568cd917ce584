package io.gregor.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.CommandSet;
import io.gregor.shell.internal.ParsedArguments;
import java.io.File;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Finds the mistakes in a {@link Command} that the compiler cannot. */
class CommandSetsTest {
    @Test
    void eachCommandIsDeclaredOnceAndFitsItsMethod() throws ClassNotFoundException {
        List<Method> methods = commandMethods();

        assertThat(methods).map(CommandSetsTest::name).contains("topic:read").doesNotHaveDuplicates();
        assertThat(methods).allSatisfy(method -> {
            assertThat(CommandSet.class).isAssignableFrom(method.getDeclaringClass());
            assertThat(name(method)).matches("[a-z-]+:" + method.getName().replace("_", ""));
            assertThat(List.of(method.getParameterTypes()).contains(ParsedArguments.class))
                    .as("whether %s takes ParsedArguments", method)
                    .isEqualTo(method.isAnnotationPresent(Arguments.class));
        });
    }

    private static String name(Method method) {
        return method.getAnnotation(Command.class).name();
    }

    private static List<Method> commandMethods() throws ClassNotFoundException {
        List<Method> methods = new ArrayList<>();
        for (String file : Objects.requireNonNull(new File("src/main/java/io/gregor/shell").list())) {
            if (file.endsWith("Commands.java")) {
                Class<?> type = Class.forName("io.gregor.shell." + file.replace(".java", ""));
                methods.addAll(List.of(type.getMethods()));
            }
        }
        methods.removeIf(method -> !method.isAnnotationPresent(Command.class));
        return methods;
    }
}
