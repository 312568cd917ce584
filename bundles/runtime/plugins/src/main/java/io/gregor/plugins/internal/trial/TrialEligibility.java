package io.gregor.plugins.internal.trial;

import io.gregor.api.RequestHandler;
import io.gregor.api.shell.CommandProvider;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.OfferedService;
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
     * @throws RefusedChangeException if it cannot be tried
     */
    static void check(List<OfferedService> own, List<OfferedService> others) throws RefusedChangeException {
        for (OfferedService service : own) {
            Optional<String> global = service.types().stream()
                    .filter(TrialEligibility::appliesAtOnce)
                    .findFirst();
            if (global.isPresent()) {
                throw new RefusedChangeException(
                        "its service " + global.get() + " cannot be tried: it would apply to all connections at once",
                        "put it into a bundle of its own");
            }
        }
        if (own.stream().noneMatch(service -> service.isDispatched() || service.isA(CommandProvider.class))) {
            throw new RefusedChangeException(
                    "it has neither a handler nor a filter: nothing of it can be tried on a share of the connections",
                    "copy it into deploy/");
        }
        checkRankings(own, others);
    }

    /**
     * Checks a bundle for a rollout, which tries it on all connections.
     *
     * @param previous the services of its live version, which stay registered during the trial
     */
    static void checkRollout(List<OfferedService> own, List<OfferedService> previous, List<OfferedService> others)
            throws RefusedChangeException {
        checkRankings(own, others);
        for (OfferedService old : previous) {
            for (String type : old.types()) {
                int ranking = own.stream()
                        .filter(one -> one.types().contains(type))
                        .mapToInt(OfferedService::ranking)
                        .max()
                        .orElse(old.ranking());
                if (appliesAtOnce(type) && ranking < old.ranking()) {
                    throw new RefusedChangeException(
                            "its service " + type + " cannot be tried: service.ranking=" + ranking
                                    + " is below that of the live version, " + old.ranking(),
                            "give it the same service.ranking, or copy it into deploy/ on each node");
                }
            }
        }
    }

    private static boolean appliesAtOnce(String type) {
        return AT_ONCE.stream().anyMatch(type::startsWith);
    }

    private static void checkRankings(List<OfferedService> own, List<OfferedService> others)
            throws RefusedChangeException {
        for (OfferedService service : own) {
            if (service.isA(RequestHandler.class)) {
                checkRanking(service, others);
            }
        }
    }

    /**
     * During a trial a handler goes before all those of its ranking, so it must do so afterwards too. It may stand below
     * a plugin that ranks above the distribution, because that one can pass requests on.
     */
    private static void checkRanking(OfferedService handler, List<OfferedService> others)
            throws RefusedChangeException {
        for (OfferedService other : others) {
            String key = other.isA(RequestHandler.class)
                    ? handler.sharedKeys(other).findFirst().orElse("")
                    : "";
            boolean mayPassOn = other.ranking() > Math.max(0, handler.ranking());
            if (!key.isEmpty() && other.order().isBefore(handler.order()) && !mayPassOn) {
                throw new RefusedChangeException(
                        "after the trial it would not serve api.key=" + key + ": service.ranking=" + handler.ranking()
                                + " is not above that of " + other.bundle() + ", " + other.ranking(),
                        "give its handler a higher service.ranking");
            }
        }
    }
}
