package io.gregor.node.internal.change;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.weakening.Weakening;
import java.util.List;

/** Says which protections this node loses by a change that it has not made yet. Owned by the reconfiguration thread. */
record Losses(EffectiveValues values) {
    List<String> of(Proposal proposal) {
        return with(values.file(), values.fixed(), values.stored().with(proposal.scope(), proposal.values()));
    }

    List<String> ofReload(Settings file, NodeConfig parsed) {
        return with(file, parsed, values.stored());
    }

    private List<String> with(Settings file, NodeConfig parsed, StoredValues stored) {
        return Weakening.between(
                WantedValues.of(values.fixed(), values.stored(), values.tried()).above(values.file()),
                WantedValues.of(parsed, stored, values.tried()).above(file));
    }
}
