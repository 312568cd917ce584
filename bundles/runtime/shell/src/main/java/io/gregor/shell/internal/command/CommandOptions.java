package io.gregor.shell.internal.command;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.felix.service.command.Parameter;

/**
 * Checks options against the annotations of a command's methods. Gogo itself passes an unknown option as a positional
 * argument. Immutable.
 */
final class CommandOptions {
    private final CommandPage page;

    CommandOptions(CommandPage page) {
        this.page = page;
    }

    /** Whether the command may have its own meaning for this option. */
    boolean mayUse(String option) {
        return !page.hasSyntax() && (parsesItsOptions() || declared(option).isPresent());
    }

    /**
     * Returns the arguments to call the command with.
     *
     * @throws UsageException for an unknown option
     */
    List<Object> checked(List<Object> arguments) {
        if (page.hasSyntax() || parsesItsOptions()) {
            return arguments;
        }
        List<Object> passed = new ArrayList<>(arguments);
        for (int i = 0; i < passed.size(); i++) {
            String word = String.valueOf(passed.get(i));
            if (word.equals(Syntax.END_OF_OPTIONS)) {
                passed.remove(i);
                break;
            }
            if (Syntax.isOption(word)) {
                Parameter option = declared(word)
                        .orElseThrow(() -> new UsageException("unknown option=" + word.split("=", 2)[0] + "; help "
                                + page.name() + " shows details"));
                if (option.presentValue().equals(Parameter.UNSPECIFIED)) {
                    i++;
                }
            }
        }
        return passed;
    }

    /** A command that takes any number of words finds its options among them. Felix's commands declare all theirs. */
    private boolean parsesItsOptions() {
        return !page.scope().equals("felix")
                && (page.methods().isEmpty() || page.methods().stream().anyMatch(CommandOptions::takesWords));
    }

    private static boolean takesWords(Method method) {
        return Arrays.stream(method.getParameterTypes()).anyMatch(Class::isArray);
    }

    private Optional<Parameter> declared(String name) {
        return page.methods().stream()
                .flatMap(method -> Arrays.stream(method.getParameters()))
                .map(parameter -> parameter.getAnnotation(Parameter.class))
                .filter(Objects::nonNull)
                .filter(option -> List.of(option.names()).contains(name))
                .findFirst();
    }
}
