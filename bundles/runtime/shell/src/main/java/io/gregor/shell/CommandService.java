package io.gregor.shell;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Commands;
import io.gregor.internal.shell.Invoker;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.CommandPages;
import io.gregor.shell.internal.command.CommandSpecs;
import io.gregor.shell.internal.command.DeclaredCommand;
import io.gregor.shell.internal.command.RouteCall;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Runs commands for other bundles, such as the console in the browser. Shared: any thread. */
@Component
public final class CommandService implements Commands {
    private final BundleContext context;
    private final LazyCommands commands;
    private final CommandPages pages;
    private volatile List<CommandSpec> own = List.of();

    /** Called by Declarative Services. */
    @Activate
    public CommandService(BundleContext context, @Reference LazyCommands commands, @Reference CommandPages pages) {
        this.context = context;
        this.commands = commands;
        this.pages = pages;
    }

    @Override
    public List<CommandSpec> specs() {
        if (own.isEmpty()) {
            own = readOwn();
        }
        Map<String, CommandSpec> all = new TreeMap<>();
        Stream.concat(own.stream(), pages.ofPlugins().values().stream().map(DeclaredCommand::spec))
                .filter(CommandSpec::hasRoute)
                .forEach(spec -> all.putIfAbsent(spec.name(), spec));
        return List.copyOf(all.values());
    }

    /** Reads the classes and not the components, because a route exists even where the node's role lacks its command. */
    private List<CommandSpec> readOwn() {
        return Collections.list(context.getBundle().findEntries("io/gregor/shell", "*Commands.class", true)).stream()
                .map(CommandService::load)
                .flatMap(type -> Stream.of(type.getMethods()))
                .flatMap(method -> CommandSpecs.of(method).stream())
                .toList();
    }

    private static Class<?> load(URL entry) {
        try {
            return Class.forName(entry.getPath().replaceAll("^/|\\.class$", "").replace('/', '.'));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("the shell's bundle cannot load its entry=" + entry, missing);
        }
    }

    @Override
    public Commands.Result run(CommandSpec spec, Invoker user, List<String> words, Consumer<Proposal> check) {
        Optional<DeclaredCommand> command = spec.isOfPlugin()
                ? Optional.ofNullable(pages.ofPlugins().get(spec.name()))
                : commands.registry().find(spec.name());
        return command.map(found -> new RouteCall(spec, new Caller(user.who(), SOURCE, user, check)).run(found, words))
                .orElseGet(() -> new Commands.Result(
                        1,
                        "",
                        "command=" + spec.name()
                                + (spec.isOfPlugin()
                                        ? " has left with its plugin"
                                        : " does not run on this node; use a broker that is ready")));
    }
}
