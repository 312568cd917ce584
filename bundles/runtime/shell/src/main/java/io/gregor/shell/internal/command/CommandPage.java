package io.gregor.shell.internal.command;

import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.CommandSpec.Prints;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;

/**
 * The help page of one command: a declared one, or a plain command of Gogo. Immutable.
 *
 * @param example how it may be typed; empty if its author gave none
 * @param usages its forms, the simplest first
 * @param methods those of a plain command, whose parameters Gogo fills
 */
public record CommandPage(
        String name,
        String example,
        String details,
        List<Usage> usages,
        Prints prints,
        boolean readOnly,
        List<Method> methods) {
    /** A way to call the command: what it does, and its arguments with their meaning. */
    public record Usage(String description, List<String> arguments, List<String> meanings) {}

    /** Returns the page of a declared command. */
    public static CommandPage of(CommandSpec spec) {
        Usage usage = new Usage(
                spec.help(),
                spec.arguments().stream().map(Syntax::form).toList(),
                spec.arguments().stream().map(Syntax::meaning).toList());
        return new CommandPage(
                spec.name(), spec.example(), spec.details(), List.of(usage), spec.prints(), spec.readOnly(), List.of());
    }

    /** Reads the page of a plain command from the class of its service. For Gogo, {@code _new} serves the function {@code new}. */
    public static CommandPage of(String scope, String function, String example, Class<?> service) {
        List<Method> methods = Arrays.stream(service.getMethods())
                .filter(method -> List.of(function, "_" + function).contains(method.getName()))
                .toList();
        List<Usage> usages = methods.stream()
                .map(CommandPage::typed)
                .sorted(Comparator.comparingInt((Usage usage) -> usage.arguments.size()))
                .toList();
        Prints prints = methods.stream()
                .map(CommandSpecs::prints)
                .max(Comparator.naturalOrder())
                .orElse(Prints.TEXT);
        return new CommandPage(
                scope + ":" + function, example, "", usages, prints, function.matches("list|show"), methods);
    }

    /** The part of the name before the colon. */
    public String scope() {
        return name.substring(0, name.indexOf(':'));
    }

    /** The part of the name after the colon. */
    public String function() {
        return name.substring(name.indexOf(':') + 1);
    }

    /** Whether it is a command that changes nothing, and that {@code gregor shell} can repeat. */
    public boolean isWatchable() {
        return readOnly && prints != Prints.TEXT && function().matches("list|show|lag|read");
    }

    /** What the command does, by its simplest form; empty if its author does not say. */
    public String description() {
        return usages.isEmpty() ? "" : usages.get(0).description;
    }

    /** Whether it declares its arguments, so that {@link Syntax} parses them instead of Gogo. */
    boolean hasSyntax() {
        return methods.isEmpty() && !usages.isEmpty();
    }

    private static Usage typed(Method method) {
        List<String> arguments = new ArrayList<>();
        List<String> meanings = new ArrayList<>();
        for (Parameter parameter : method.getParameters()) {
            if (parameter.getType() != CommandSession.class) {
                arguments.add(argument(parameter));
                meanings.add(description(parameter.getAnnotations()));
            }
        }
        return new Usage(description(method.getAnnotations()), arguments, meanings);
    }

    private static String argument(Parameter parameter) {
        org.apache.felix.service.command.Parameter option =
                parameter.getAnnotation(org.apache.felix.service.command.Parameter.class);
        if (option != null) {
            return "[" + String.join("|", option.names()) + "]";
        }
        Class<?> type = parameter.getType();
        boolean isRepeated = type.isArray() || List.class.isAssignableFrom(type);
        String name = (type.isArray() ? type.getComponentType() : type).getSimpleName();
        return isRepeated ? "[" + name.toUpperCase(Locale.ROOT) + "...]" : name.toUpperCase(Locale.ROOT);
    }

    private static String description(Annotation[] annotations) {
        return Arrays.stream(annotations)
                .filter(Descriptor.class::isInstance)
                .map(annotation -> ((Descriptor) annotation).value())
                .findFirst()
                .orElse("");
    }
}
