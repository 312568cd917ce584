package io.gregor.shell.internal.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** Finds the help pages of the registered commands; a plugin's come from its service properties. Immutable. */
public final class RegisteredCommands implements CommandPages {
    private static final String COMMANDS = "(&(osgi.command.scope=*)(osgi.command.function=*))";

    private final BundleContext bundle;

    /** Uses the service registry of this bundle's framework. */
    public RegisteredCommands(BundleContext bundle) {
        this.bundle = bundle;
    }

    @Override
    public List<CommandPage> matching(Predicate<String> isWanted) {
        List<CommandPage> pages = new ArrayList<>();
        for (ServiceReference<?> reference : references()) {
            String scope = String.valueOf(reference.getProperty("osgi.command.scope"));
            List<String> examples = texts(reference.getProperty("osgi.command.example"));
            List<String> functions = texts(reference.getProperty("osgi.command.function"));
            for (int i = 0; i < functions.size(); i++) {
                Object service = isWanted.test(scope + ":" + functions.get(i)) ? bundle.getService(reference) : null;
                if (service != null) {
                    bundle.ungetService(reference);
                    String example = i < examples.size() ? examples.get(i) : "";
                    pages.add(
                            service instanceof DeclaredCommand declared
                                    ? declared.page()
                                    : CommandPage.of(scope, functions.get(i), example, service.getClass()));
                }
            }
        }
        return pages;
    }

    @Override
    public Optional<DeclaredCommand> ofShell(String name) {
        for (ServiceReference<?> reference : references()) {
            if (name.equals(reference.getProperty("osgi.command.scope") + ":"
                            + reference.getProperty("osgi.command.function"))
                    && bundle.getBundle().equals(reference.getBundle())
                    && bundle.getService(reference) instanceof DeclaredCommand declared) {
                bundle.ungetService(reference);
                return Optional.of(declared);
            }
        }
        return Optional.empty();
    }

    private List<ServiceReference<?>> references() {
        try {
            ServiceReference<?>[] found = bundle.getAllServiceReferences(null, COMMANDS);
            return found == null ? List.of() : List.of(found);
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException("filter=" + COMMANDS, impossible);
        }
    }

    private static List<String> texts(Object property) {
        if (property instanceof Object[] several) {
            return Arrays.stream(several).map(String::valueOf).toList();
        }
        if (property instanceof Collection<?> several) {
            return several.stream().map(String::valueOf).toList();
        }
        return property == null ? List.of() : List.of(property.toString());
    }
}
