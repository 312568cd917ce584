package io.gregor.shell.internal.gogo;

import io.gregor.internal.context.PluginContext;
import io.gregor.internal.plugin.Hang;
import io.gregor.internal.plugin.Hangs;
import io.gregor.internal.plugin.ManualBundles;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.text.Printable;
import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.wiring.FrameworkWiring;

/**
 * Calls a command, and corrects those of Gogo's that fail without an argument, report a failure as their result, or
 * would load code that the node refuses elsewhere. Immutable.
 *
 * @param name with its scope, in lower case
 */
public record FelixCommand(String name, Function command) implements Function {
    private static final String LOG_ENTRIES = "100";
    private static final String LOADED_FROM = "Loaded from: ";

    @Override
    public @Nullable Object execute(CommandSession session, List<Object> arguments) throws Exception {
        List<Object> words = new ArrayList<>(arguments);
        return switch (name) {
            case "felix:install" -> install(session, words);
            case "felix:start" -> start(session, words);
            case "felix:update" -> update(session, words);
            case "felix:refresh" -> words.isEmpty() ? refreshPending(session) : refresh(session, words);
            case "felix:resolve" -> resolve(session, words);
            case "felix:which" -> which(session, words);
            case "felix:log" -> log(session, words);
            case "felix:inspect", "scr:info" ->
                new PluginSecrets(context()).hiddenIn(command.execute(session, words), session);
            case "gogo:grep" -> grep(session, words);
            case "gogo:each" -> withoutNulls(command.execute(session, words));
            default -> command.execute(session, words);
        };
    }

    private Object install(CommandSession session, List<Object> words) throws Exception {
        if (words.isEmpty()) {
            throw new IllegalArgumentException("felix:install needs the path or URL of a bundle");
        }
        flat(words).forEach(word -> admit(location(session, word)));
        String result = String.valueOf(command.execute(session, words));
        if (!result.startsWith("Bundle ID")) {
            throw new IllegalArgumentException(result.strip());
        }
        return result;
    }

    /** Unlike Felix's other commands, {@code start} takes neither a name nor a bundle. It installs a URL. */
    private @Nullable Object start(CommandSession session, List<Object> words) throws Exception {
        List<Object> checked = new ArrayList<>();
        for (Object word : flat(words).toList()) {
            String text = String.valueOf(word).strip();
            if (word instanceof Bundle || text.matches("\\w[\\w.-]*")) {
                text = String.valueOf(bundle(session, word).getBundleId());
            } else if (!text.startsWith("-")) {
                admit(text);
            }
            checked.add(text);
        }
        Object faults = command.execute(session, checked);
        if (faults instanceof String text && !text.isBlank()) {
            throw new IllegalArgumentException(text.strip());
        }
        return null;
    }

    /** The node would neither list other code in a deployed plugin, nor load it at the next start. */
    private @Nullable Object update(CommandSession session, List<Object> words) throws Exception {
        if (words.size() == 1 || words.size() == 2) {
            Bundle bundle = bundle(session, words.get(0));
            String source = words.size() == 2
                    ? location(session, words.get(1))
                    : bundle.getHeaders().get(Constants.BUNDLE_UPDATELOCATION);
            if (isDeployed(bundle) && (source == null || !BundleContent.isAt(source, bundle))) {
                throw new IllegalArgumentException("plugin=" + bundle.getSymbolicName() + " is updated through deploy/:"
                        + " copy its new version there, or restart this one with felix:refresh "
                        + bundle.getBundleId());
            }
            if (source != null || ManualBundles.contain(bundle)) {
                admit(source == null ? bundle.getLocation() : source);
            }
        }
        return command.execute(session, words);
    }

    /** Gogo asks the class loader, which does not know the bundles on the class path. */
    private @Nullable Object which(CommandSession session, List<Object> words) throws Exception {
        Object answer = command.execute(session, words);
        if (!String.valueOf(answer).equals(LOADED_FROM + ClassLoader.getSystemClassLoader())) {
            return answer;
        }
        Bundle owner = FrameworkUtil.getBundle(bundle(session, words.get(0)).loadClass(String.valueOf(words.get(1))));
        return owner == null ? answer : LOADED_FROM + owner;
    }

    private String refreshPending(CommandSession session) throws Exception {
        List<Object> pending = new ArrayList<>(wiring().getRemovalPendingBundles());
        Stream.of(context().getBundles()).filter(FelixCommand::isRetained).forEach(pending::add);
        if (pending.isEmpty()) {
            return "nothing to refresh: no bundle uses an updated or uninstalled one";
        }
        String names = pending.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
        refresh(session, pending);
        return "refreshing " + names;
    }

    /** Refuses to stop a plugin that hangs. A refresh holds the framework's lock, so a stop that hangs would block all deployments. */
    private @Nullable Object refresh(CommandSession session, List<Object> words) throws Exception {
        List<String> hanging = Hangs.all().stream()
                .filter(hang -> hang.thread() != null)
                .map(Hang::plugin)
                .toList();
        if (!hanging.isEmpty()) {
            List<Bundle> asked = new ArrayList<>();
            flat(words).forEach(word -> asked.add(bundle(session, word)));
            for (Bundle stopped : wiring().getDependencyClosure(asked)) {
                if (stopped.getState() != Bundle.UNINSTALLED && hanging.contains(stopped.getSymbolicName())) {
                    throw new IllegalArgumentException("plugin=" + stopped.getSymbolicName()
                            + " hangs, and its refresh could block all deployments; replace or remove it instead");
                }
            }
        }
        return command.execute(session, words);
    }

    /** A replaced library stays installed for its dependents, so the framework does not count it as pending. */
    private static boolean isRetained(Bundle bundle) {
        return isDeployed(bundle)
                && bundle.getDataFile(DeployFolder.RETAINED_MARK).exists();
    }

    private static boolean isDeployed(Bundle bundle) {
        return bundle.getLocation().startsWith(PluginContext.LOCATION);
    }

    /** Gogo's own resolves nothing without an argument, and complains when it succeeds. */
    private static @Nullable Object resolve(CommandSession session, List<Object> words) {
        List<Bundle> bundles = words.isEmpty()
                ? List.of(context().getBundles())
                : flat(words).map(word -> bundle(session, word)).toList();
        if (!wiring().resolveBundles(bundles)) {
            throw new IllegalArgumentException("not resolved: "
                    + bundles.stream()
                            .filter(bundle -> bundle.getState() == Bundle.INSTALLED)
                            .toList()
                    + "; felix:start tells why");
        }
        return null;
    }

    private @Nullable Object log(CommandSession session, List<Object> words) throws Exception {
        if (words.isEmpty()) {
            words.add(LOG_ENTRIES);
        }
        if (words.size() == 1 && String.valueOf(words.get(0)).matches("\\d+")) {
            words.add("debug");
        }
        String level = String.valueOf(words.get(words.size() - 1));
        if (!level.matches("(?i)debug|info|warn|error")) {
            throw new IllegalArgumentException("level=" + level + " must be debug, info, warn or error");
        }
        String entries = String.valueOf(command.execute(session, words));
        return entries.isEmpty() ? null : entries.lines().map(Printable::of).collect(Collectors.joining("\n"));
    }

    /**
     * Gogo would print whether grep has matched after the lines. Here that is its status, and its result only for a
     * caller such as {@code if}.
     */
    private @Nullable Object grep(CommandSession session, List<Object> words) throws Exception {
        Object hasMatched = command.execute(session, words);
        Process process = Process.Utils.current();
        List<Process> pipe = process.job().processes();
        if (process.job().parent() != null && process.equals(pipe.get(pipe.size() - 1))) {
            return hasMatched;
        }
        process.error(Boolean.TRUE.equals(hasMatched) ? 0 : 1);
        return null;
    }

    /** {@code each} returns a null for each round that has only printed, and Gogo would print those too. */
    private static @Nullable Object withoutNulls(@Nullable Object results) {
        return results instanceof List<?> all && !all.isEmpty() && all.stream().allMatch(Objects::isNull)
                ? null
                : results;
    }

    private static Stream<?> flat(List<Object> words) {
        return words.stream().flatMap(word -> word instanceof Collection<?> all ? all.stream() : Stream.of(word));
    }

    private static Bundle bundle(CommandSession session, Object word) {
        try {
            return word instanceof Bundle bundle ? bundle : (Bundle) session.convert(Bundle.class, word.toString());
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "no bundle with number or name=" + word + ", felix:lb -s lists them", unknown);
        }
    }

    /** Resolves a path as Gogo does, against the directory of {@code felix:cd}. */
    private static String location(CommandSession session, Object word) {
        File directory = session.get("_cwd") instanceof File chosen ? chosen : new File("").getAbsoluteFile();
        return directory.toURI().resolve(word.toString().strip()).toString();
    }

    private static void admit(String location) {
        BundleContext context = context();
        ServiceReference<ManualBundles> reference = context.getServiceReference(ManualBundles.class);
        ManualBundles rule = reference == null ? null : context.getService(reference);
        if (rule == null) {
            throw new IllegalArgumentException(
                    "no jar can be checked while the bundle io.gregor.plugins is stopped: felix:start it first");
        }
        try {
            rule.admit(location);
        } finally {
            context.ungetService(reference);
        }
    }

    private static FrameworkWiring wiring() {
        return context().getBundle(Constants.SYSTEM_BUNDLE_ID).adapt(FrameworkWiring.class);
    }

    private static BundleContext context() {
        return FrameworkUtil.getBundle(FelixCommand.class).getBundleContext();
    }
}
