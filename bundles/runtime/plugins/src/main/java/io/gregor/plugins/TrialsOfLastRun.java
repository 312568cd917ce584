package io.gregor.plugins;

import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.plugins.internal.trial.EndedTrials;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * At startup, records in the journal that the trials of the previous run have ended. A trial does not survive a
 * restart, because its jar is not in {@code deploy/}. Immutable.
 */
@Component(
        immediate = true,
        service = {})
public final class TrialsOfLastRun {
    /** Runs before this run can start a trial. */
    @Activate
    public TrialsOfLastRun(
            @Reference LiveConfig config, @Reference Journal journal, @Reference DeployedBundles deployed) {
        if (deployed.state().start().areTrialsEnded().getAndSet(true)) {
            return;
        }
        for (JournalEntry begun : EndedTrials.in(config.journal())) {
            journal.add(
                    "",
                    "node",
                    /* before= */ begun.after(),
                    /* after= */ begun.before(),
                    Journal.State.APPLIED,
                    "applied, trial ended: the node stopped",
                    begun.context().notes());
        }
    }
}
