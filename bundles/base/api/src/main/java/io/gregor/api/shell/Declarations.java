package io.gregor.api.shell;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the mistakes in {@link ShellCommand} and {@link Panel} that the compiler cannot. Immutable. */
final class Declarations {
    private static final String WORD = "[a-z][a-z0-9-]*+";
    private static final String PLAIN = "[A-Z][A-Z0-9_=-]*+(\\.{3})?";
    private static final String OPTION =
            "\\[--(?!(help|output|sort|top|watch)[ \\]])" + WORD + "(]| [^\\s\\]]++](\\.{3})?)";
    private static final Pattern ARGUMENT = Pattern.compile("(" + PLAIN + "|\\[" + PLAIN + "]|" + OPTION + ")(: .*)?");

    private Declarations() {}

    static Map<String, Method> of(Class<?> type) {
        Map<String, Method> commands = new TreeMap<>();
        Stream.of(type.getMethods(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .distinct()
                .filter(method -> method.isAnnotationPresent(ShellCommand.class) && !method.isBridge())
                .forEach(method ->
                        require(method, commands.put(command(method).name(), method) == null, "must be declared once"));
        if (commands.isEmpty()) {
            throw new IllegalArgumentException("class=" + type.getName() + " must have a method with @ShellCommand");
        }
        for (Method method : commands.values()) {
            check(method, command(method));
            if (method.isAnnotationPresent(Panel.class)) {
                checkPanel(method, method.getAnnotation(Panel.class), commands);
            }
        }
        return commands;
    }

    private static void check(Method method, ShellCommand command) {
        require(method, command.name().matches(WORD + ":" + WORD), "must be scope:name in lower case");
        require(
                method,
                Modifier.isPublic(method.getModifiers()
                                & method.getDeclaringClass().getModifiers())
                        && List.of(method.getParameterTypes()).equals(List.of(CommandCall.class))
                        && List.of(Rows.class, Map.class, String.class).contains(method.getReturnType()),
                "must be a public method of a public class, take a CommandCall, and return Rows, Map or String");
        for (String argument : command.arguments()) {
            require(
                    method,
                    ARGUMENT.matcher(argument).matches(),
                    "has argument='" + argument + "', which must be like 'TOPIC: meaning' or '[--mode MODE]: meaning',"
                            + " and none of the shell's own options");
        }
        require(
                method,
                command.example().isEmpty()
                        ? !needsArguments(command)
                        : (command.example() + " ").startsWith(command.name() + " "),
                "needs an example that begins with its name");
    }

    private static void checkPanel(Method method, Panel panel, Map<String, Method> commands) {
        ShellCommand command = command(method);
        require(
                method,
                command.readOnly() && hasRoute(command) && !needsArguments(command),
                "has a panel, so it must set readOnly and console, and need no argument");
        require(method, panel.rates().length <= 2, "must have at most 2 rates");
        for (String button : panel.buttons()) {
            Method target = commands.get(button);
            require(
                    method,
                    target != null
                            && hasRoute(command(target))
                            && !command(target).readOnly(),
                    "has button=" + button
                            + ", which must be a command of its class that sets console and not readOnly");
        }
    }

    private static ShellCommand command(Method method) {
        return method.getAnnotation(ShellCommand.class);
    }

    private static boolean hasRoute(ShellCommand command) {
        return command.console() != ShellCommand.Access.NONE;
    }

    private static boolean needsArguments(ShellCommand command) {
        return Stream.of(command.arguments()).anyMatch(argument -> !argument.startsWith("["));
    }

    private static void require(Method method, boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException("command=" + command(method).name() + " " + rule);
        }
    }
}
