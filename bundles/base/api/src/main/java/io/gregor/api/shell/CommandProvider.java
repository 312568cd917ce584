package io.gregor.api.shell;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A public component whose {@link ShellCommand} methods are commands. Of two versions of a plugin, the one that serves
 * all connections is called, and a replaced version stops only after its commands have returned.
 */
@ConsumerType
public interface CommandProvider {
    /**
     * Returns the words that the Tab key offers. The shell itself completes options, and the arguments {@code TOPIC},
     * {@code LISTENER} and {@code PLUGIN}. A thread of the shell calls this; an exception offers nothing.
     *
     * @param command the command's name
     * @param argument an argument's name, such as {@code RULE}, or an option whose value is wanted, such as {@code --mode}
     */
    default List<String> suggest(String command, String argument) {
        return List.of();
    }

    /**
     * Returns the methods of a class by the names of their commands, checked as the node checks them.
     *
     * @throws IllegalArgumentException if a declaration is wrong; the node logs that, and offers no command of the class
     */
    static Map<String, Method> commandsOf(Class<? extends CommandProvider> type) {
        return Declarations.of(type);
    }
}
