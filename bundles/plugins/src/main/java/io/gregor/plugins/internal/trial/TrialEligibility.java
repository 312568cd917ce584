package io.gregor.plugins.internal.trial;

import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.plugins.internal.deploy.OfferedService;
import io.gregor.plugins.internal.jar.RefusedJarException;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a bundle's services can run on a share of the connections, and would still serve after the trial.
 * Immutable.
 */
final class TrialEligibility {
    private static final List<String> AT_ONCE = List.of("org.apache.kafka.", "io.gregor.api.security.");

    private TrialEligibility() {}

    /**
     * Checks the services of a bundle.
     *
     * @param own the services of the bundle
     * @param others the services of all bundles of other names
     * @throws RefusedJarException if it cannot be tried
     */
    static void check(List<OfferedService> own, List<OfferedService> others) throws RefusedJarException {
        for (OfferedService service : own) {
            Optional<String> global = service.types().stream()
                    .filter(type -> AT_ONCE.stream().anyMatch(type::startsWith))
                    .findFirst();
            if (global.isPresent()) {
                throw new RefusedJarException(
                        "its service " + global.get() + " cannot be tried: it would apply to all connections at once",
                        "put it into a bundle of its own");
            }
        }
        if (own.stream().noneMatch(one -> one.isA(RequestHandler.class) || one.isA(RequestFilter.class))) {
            throw new RefusedJarException(
                    "it has neither a handler nor a filter: nothing of it can be tried on a share of the connections",
                    "copy it into deploy/");
        }
        checkRankings(own, others);
    }

    /** The only check for a rollout, which tries a plugin on all connections. */
    static void checkRankings(List<OfferedService> own, List<OfferedService> others) throws RefusedJarException {
        for (OfferedService service : own) {
            if (service.isA(RequestHandler.class)) {
                checkRanking(service, others);
            }
        }
    }

    /** During a trial a handler takes precedence over all others. Afterwards it needs the highest ranking. */
    private static void checkRanking(OfferedService handler, List<OfferedService> others) throws RefusedJarException {
        for (OfferedService other : others) {
            String key =
                    other.isA(RequestHandler.class) ? handler.sharedKey(other).orElse("") : "";
            if (!key.isEmpty() && other.ranking() >= handler.ranking()) {
                throw new RefusedJarException(
                        "after the trial it would not serve api.key=" + key + ": service.ranking=" + handler.ranking()
                                + " is not above that of " + other.bundle() + ", " + other.ranking(),
                        "give its handler a higher service.ranking");
            }
        }
    }
}
