package io.gregor.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.CommandSpecs;
import io.gregor.shell.internal.command.Invocation;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.junit.jupiter.api.Test;

/** Finds the mistakes in a {@link Command} that the compiler cannot. */
class CommandSetsTest {
    @Test
    void eachCommandIsDeclaredOnceAndFitsItsMethod() throws ClassNotFoundException, IOException {
        List<Method> methods = commandMethods();

        assertThat(methods).map(CommandSetsTest::name).contains("topic:read").doesNotHaveDuplicates();
        assertThat(methods).allSatisfy(method -> {
            assertThat(CommandSet.class).isAssignableFrom(method.getDeclaringClass());
            assertThat(name(method)).matches("[a-z-]+:" + method.getName().replace("_", ""));
            assertThat(method.getDeclaringClass().getName()).endsWith("Commands");
            assertThat(method.getParameterTypes()).isSubsetOf(Invocation.class, List.class, CommandSession.class);
            CommandSpec spec = CommandSpecs.of(method).orElseThrow();
            assertThat(method.getAnnotation(Command.class).httpOptions())
                    .isSubsetOf(CommandSpecs.options(spec.arguments()));
            if (spec.hasRoute()) {
                assertThat(spec.prints()).isNotEqualTo(CommandSpec.Prints.TEXT);
                assertThat(method.getParameterTypes()).doesNotContain(CommandSession.class);
            }
        });
    }

    private static String name(Method method) {
        return method.getAnnotation(Command.class).name();
    }

    private static List<Method> commandMethods() throws ClassNotFoundException, IOException {
        List<Method> methods = new ArrayList<>();
        Path sources = Path.of("src/main/java");
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(one -> one.toString().matches(".*/[A-Z]\\w*\\.java"))
                    .toList()) {
                String type =
                        sources.relativize(file).toString().replace(".java", "").replace('/', '.');
                methods.addAll(List.of(Class.forName(type, false, Command.class.getClassLoader())
                        .getMethods()));
            }
        }
        methods.removeIf(method -> !method.isAnnotationPresent(Command.class));
        return methods;
    }
}
