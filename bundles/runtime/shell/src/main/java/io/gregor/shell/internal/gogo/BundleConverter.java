package io.gregor.shell.internal.gogo;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import org.apache.felix.gogo.shell.Converters;
import org.apache.felix.service.command.Converter;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** Converts a bundle id or symbolic name to a bundle for Felix's commands. Picks the newest version that is active, or else the newest. Formats as Gogo's shell does. Immutable. */
@Component(property = Converter.CONVERTER_CLASSES + "=org.osgi.framework.Bundle")
public final class BundleConverter implements Converter {
    private final BundleContext context;

    /** Called by Declarative Services. */
    @Activate
    public BundleConverter(BundleContext context) {
        this.context = context;
    }

    @Override
    public @Nullable Object convert(Class<?> wanted, Object typed) {
        if (wanted != Bundle.class || !(typed instanceof CharSequence || typed instanceof Number)) {
            return null;
        }
        String name = typed.toString();
        return Arrays.stream(context.getBundles())
                .filter(bundle ->
                        name.equals(String.valueOf(bundle.getBundleId())) || name.equals(bundle.getSymbolicName()))
                .max(Comparator.comparing((Bundle bundle) -> bundle.getState() == Bundle.ACTIVE)
                        .thenComparing(Bundle::getVersion))
                .orElseThrow(() -> new IllegalArgumentException(
                        "no bundle with number or name=" + name + ", felix:lb -s lists them"));
    }

    @Override
    public @Nullable CharSequence format(Object target, int level, Converter others) throws IOException {
        return new Converters(context).format(target, level, others);
    }
}
