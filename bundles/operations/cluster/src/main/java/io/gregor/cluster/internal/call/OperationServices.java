package io.gregor.cluster.internal.call;

import io.gregor.internal.cluster.PeerOperation;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/** Looks operations up in the service registry, so that none is activated before it is called. Shared: any thread. */
public record OperationServices(BundleContext context) implements Operations {
    /** Has no character with a meaning in a filter. */
    private static final Pattern NAME = Pattern.compile("[\\w.:/-]+");

    @Override
    public Optional<Lease> find(String name) {
        if (!NAME.matcher(name).matches()) {
            return Optional.empty();
        }
        try {
            return context
                    .getServiceReferences(PeerOperation.class, "(" + PeerOperation.NAME + "=" + name + ")")
                    .stream()
                    .max(Comparator.naturalOrder())
                    .flatMap(reference -> Optional.ofNullable(context.getService(reference))
                            .map(operation -> new Lease(operation, () -> context.ungetService(reference))));
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException("operation=" + name, impossible);
        }
    }
}
