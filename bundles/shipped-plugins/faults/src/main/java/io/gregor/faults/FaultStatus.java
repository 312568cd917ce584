package io.gregor.faults;

import io.gregor.api.shell.StatusLine;
import io.gregor.api.shell.StatusProvider;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Lists the faults in {@code cluster:status}. A fault is a notice while a test may be using it, and a warning once it looks
 * forgotten. Shared: any thread.
 */
@Component
public final class FaultStatus implements StatusProvider {
    /** Above the default of {@code --for}, so that such a fault ends before it becomes a warning. */
    private static final long LEFT_ON_MS = TimeUnit.MINUTES.toMillis(15);

    /** A fault with this much time ahead is a warning after {@link #GRACE_MS}, also if the node has just restarted. */
    private static final long LONG_MS = TimeUnit.HOURS.toMillis(1);

    private static final long GRACE_MS = TimeUnit.MINUTES.toMillis(1);

    private final Faults faults;

    @Activate
    public FaultStatus(@Reference Faults faults) {
        this.faults = faults;
    }

    @Override
    public List<StatusLine> status() {
        long nowMs = faults.time.milliseconds();
        return faults.rules().stream()
                .filter(rule -> rule.lasts(nowMs) && !faults.turns.isSpent(rule))
                .map(rule -> line(rule, nowMs))
                .toList();
    }

    private static StatusLine line(FaultRule rule, long nowMs) {
        long ageMs = nowMs - rule.seenMs;
        boolean isLeftOn = ageMs >= (rule.untilMs - rule.seenMs > LONG_MS ? GRACE_MS : LEFT_ON_MS);
        return StatusLine.of(
                        isLeftOn ? StatusLine.Level.WARNING : StatusLine.Level.NOTICE,
                        "fault",
                        rule.name,
                        "fault=" + rule.name + (isLeftOn ? " is left on, and" : "") + " harms requests on purpose",
                        "fault:unset " + rule.name)
                .withTopics(rule.topics.patterns())
                .withNodes(List.of())
                .withOnset(rule.seenMs, rule.seenMs, FaultRule.PREFIX + rule.name);
    }
}
