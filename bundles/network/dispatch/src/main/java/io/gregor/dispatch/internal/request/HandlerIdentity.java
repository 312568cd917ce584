package io.gregor.dispatch.internal.request;

/**
 * Tells handlers apart, and recognizes one in another version of its bundle. Immutable.
 *
 * @param symbolicName the symbolic name of its bundle
 * @param bundleId the id of that bundle
 * @param component the name of its component
 * @param serviceId {@code service.id}
 * @param ranking {@code service.ranking}
 */
public record HandlerIdentity(String symbolicName, long bundleId, String component, long serviceId, int ranking) {
    /** Whether both are the same service, or the same component in two versions of a bundle. */
    public boolean isVersionOf(HandlerIdentity other) {
        return serviceId == other.serviceId || (isInOtherVersionOf(other) && component.equals(other.component));
    }

    /** Whether their bundles are two versions of one plugin. */
    public boolean isInOtherVersionOf(HandlerIdentity other) {
        return bundleId != other.bundleId && symbolicName.equals(other.symbolicName);
    }
}
