package io.gregor.shell.internal.gogo;

import java.util.function.UnaryOperator;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/** Hides the values of {@code .cfg} files in what Felix's commands print, with a service of {@code plugins}. Immutable. */
record PluginSecrets(BundleContext context) {
    private static final String SERVICE = "(gregor.hides=cfg)";

    /** Returns the result itself if it shows no value, and otherwise its text without them. */
    @SuppressWarnings({"unchecked", "rawtypes"}) // the service's property tells its type
    @Nullable
    Object hiddenIn(@Nullable Object result, CommandSession session) throws InvalidSyntaxException {
        String text = session.format(result, Converter.INSPECT).toString();
        String shown = text;
        for (var reference : context.getServiceReferences(UnaryOperator.class, SERVICE)) {
            UnaryOperator<String> hide = context.getService(reference);
            if (hide == null) { // its successor is registered already
                return hiddenIn(result, session);
            }
            shown = hide.apply(shown);
            context.ungetService(reference);
        }
        return shown.equals(text) ? result : shown;
    }
}
