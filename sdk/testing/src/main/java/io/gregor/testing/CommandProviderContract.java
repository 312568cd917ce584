package io.gregor.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.Panel;
import io.gregor.api.shell.Rows;
import io.gregor.api.shell.ShellCommand;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * JUnit tests that every {@link CommandProvider} must pass. Extend this class, and supply the provider. Owned by the
 * test's thread.
 */
public abstract class CommandProviderContract {
    private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|[^\\s'])++");

    /** Constructor for subclasses. */
    protected CommandProviderContract() {}

    /** Returns the provider, set up so that the example of each command succeeds. */
    protected abstract CommandProvider provider();

    /** Returns a new call that the command accepts: by default its example, whose words may have single quotes. */
    protected FakeCommandCall call(ShellCommand command) {
        List<String> words = new ArrayList<>();
        Iterator<String> typed = WORD.matcher(command.example())
                .results()
                .skip(1)
                .map(word -> word.group().replace("'", ""))
                .iterator();
        while (typed.hasNext()) {
            String word = typed.next();
            boolean takesValue = Stream.of(command.arguments()).anyMatch(form -> form.startsWith("[" + word + " "));
            if (word.matches("-o|--(output|sort|top)") && typed.hasNext()) {
                typed.next();
            } else {
                words.add(takesValue && typed.hasNext() ? word + "=" + typed.next() : word);
            }
        }
        return FakeCommandCall.of(words.toArray(String[]::new));
    }

    @Test
    void declaresCommandsThatTheNodeAccepts() {
        assertFalse(methods().isEmpty());
    }

    @Test
    void runsEachExample() throws Throwable {
        for (Method method : methods()) {
            ShellCommand command = method.getAnnotation(ShellCommand.class);
            assertNotNull(run(method, call(command)), "the result of command=" + command.name());
        }
    }

    @Test
    void changesNothingForAUserWithoutRights() {
        for (Method method : methods()) {
            ShellCommand command = method.getAnnotation(ShellCommand.class);
            if (command.console() == ShellCommand.Access.LOGIN && !command.readOnly()) {
                assertThrows(
                        AuthorizationException.class,
                        () -> run(method, call(command).by("stranger")),
                        "every user reaches command=" + command.name() + ", so it must call require");
            }
        }
    }

    @Test
    void returnsWhatItsPanelsDraw() throws Throwable {
        for (Method method : methods()) {
            Panel panel = method.getAnnotation(Panel.class);
            if (panel != null) {
                List<String> names = names(run(method, FakeCommandCall.of()));
                Stream.of(panel.bars(), panel.rates())
                        .flatMap(Arrays::stream)
                        .forEach(name -> assertTrue(
                                names.contains(name),
                                "panel=" + panel.title() + " draws name=" + name + ", which must be among " + names));
            }
        }
    }

    private static List<String> names(@Nullable Object result) {
        List<String> names = new ArrayList<>();
        if (result instanceof Map<?, ?> values) {
            values.forEach((name, value) ->
                    names.addAll(value instanceof Rows rows ? rows.names() : List.of(name.toString())));
        }
        return result instanceof Rows rows ? rows.names() : names;
    }

    private Collection<Method> methods() {
        return CommandProvider.commandsOf(provider().getClass()).values();
    }

    private @Nullable Object run(Method method, CommandCall call) throws Throwable {
        try {
            return method.invoke(provider(), call);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }
}
