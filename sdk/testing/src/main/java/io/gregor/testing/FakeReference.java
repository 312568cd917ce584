package io.gregor.testing;

import java.util.Dictionary;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;

/**
 * A fake OSGi service reference. References with the same id are equal. As in the framework, the higher ranking is
 * greater, and then the lower id. Immutable.
 *
 * @param <T> the service's interface
 */
public final class FakeReference<T> implements ServiceReference<T> {
    private final long id;
    private final int ranking;
    private final Map<String, Object> properties;
    private final @Nullable Bundle bundle;

    /** Creates a reference of the given bundle. A null bundle means that the service is unregistered. */
    public FakeReference(long id, int ranking, Map<String, Object> properties, @Nullable Bundle bundle) {
        this.id = id;
        this.ranking = ranking;
        this.properties = properties;
        this.bundle = bundle;
    }

    /** Creates a reference without a bundle. */
    public FakeReference(long id, int ranking, Map<String, Object> properties) {
        this(id, ranking, properties, null);
    }

    /** Creates a reference of a bundle with this id and symbolic name. */
    public FakeReference(long id, int ranking, long bundle, String symbolicName, Map<String, Object> properties) {
        this(id, ranking, properties, new FakeBundle(bundle, symbolicName).bundle());
    }

    /** Creates a reference with its own bundle and no properties. */
    public static <T> FakeReference<T> of(long id) {
        return new FakeReference<>(id, 0, id, "bundle-" + id, Map.of());
    }

    @Override
    public @Nullable Object getProperty(String key) {
        return switch (key) {
            case "service.id" -> id;
            case "service.ranking" -> ranking;
            default -> properties.get(key);
        };
    }

    @Override
    public String[] getPropertyKeys() {
        return properties.keySet().toArray(String[]::new);
    }

    @Override
    public @Nullable Bundle getBundle() {
        return bundle;
    }

    @Override
    public Bundle[] getUsingBundles() {
        return new Bundle[0];
    }

    @Override
    public boolean isAssignableTo(Bundle other, String className) {
        return true;
    }

    @Override
    public int compareTo(Object other) {
        FakeReference<?> that = (FakeReference<?>) other;
        return ranking != that.ranking ? Integer.compare(ranking, that.ranking) : Long.compare(that.id, id);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FakeReference<?> that && that.id == id;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(id);
    }

    @Override
    public Dictionary<String, Object> getProperties() {
        return FrameworkUtil.asDictionary(properties);
    }

    @Override
    public <A> @Nullable A adapt(Class<A> type) {
        return null;
    }
}
