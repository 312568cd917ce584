package io.gregor.shell.internal.command;

import io.gregor.api.shell.CommandProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the help pages of commands. Shared: any thread. */
public interface CommandPages {
    /** Returns the pages whose name, {@code scope:function}, is wanted. */
    List<CommandPage> matching(Predicate<String> isWanted);

    /** The commands that Gogo does not know by itself, by name. */
    default Map<String, DeclaredCommand> ofPlugins() {
        return Map.of();
    }

    /** A command of the shell, unless this node's role lacks it. */
    default Optional<DeclaredCommand> ofShell(String name) {
        return Optional.empty();
    }

    /** The providers of the plugins' commands that serve now, each with the symbolic name of its plugin. */
    default Map<CommandProvider, String> providers() {
        return Map.of();
    }

    /** Called before a built-in command is registered, to warn of a plugin's command that has the same name. */
    default void claim(String name) {}

    /** The values that a plugin offers for an argument or option of its command. */
    default List<String> suggest(String name, String argument) {
        return List.of();
    }
}
