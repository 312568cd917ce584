package io.gregor.shell;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Caller;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.ConfigEdit;
import io.gregor.shell.internal.ConfigText;
import io.gregor.shell.internal.CurrentSettings;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Output;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Commands that set, unset and show settings. Immutable. */
@Component
public final class ConfigCommands implements CommandSet {
    private static final String CLUSTER = "--cluster";
    private static final String REVEAL = "--reveal";

    private final ChangeSubmitter changes;
    private final RolloutCommands rollouts;

    /** Called by Declarative Services. */
    @Activate
    public ConfigCommands(@Reference ChangeSubmitter changes, @Reference RolloutCommands rollouts) {
        this.rollouts = rollouts;
        this.changes = changes;
    }

    @Command(name = "config:set", example = "config:set max.connections.per.ip=50")
    @Descriptor("sets dynamic values, all of them or none")
    @Arguments({
        "KEY=VALUE...: a setting; put it in single quotes if it has spaces or one of ; | & < > $ # [ { \\",
        "[--cluster]: changes the cluster default instead of this node's value",
        ChangeSubmitter.STEPWISE + "config:set num.replica.fetchers=8 --stepwise",
        "[--dry-run]: validates the change without applying it"
    })
    public Details set(CommandSession session, ParsedArguments words) {
        ConfigEdit edit = new ConfigEdit(changes.current(), scope(words));
        words.pairs(words.from(0)).forEach(edit::set);
        return changes.apply(session, edit, words);
    }

    @Command(name = "config:unset", example = "config:unset max.connections.per.ip")
    @Descriptor("deletes dynamic values; the cluster default, the file or Kafka's default applies again")
    @Arguments({
        "KEY...: keys with a dynamic value",
        "[--cluster]: changes the cluster default instead of this node's value",
        ChangeSubmitter.STEPWISE + "config:unset num.io.threads --stepwise",
        "[--dry-run]: validates the change without applying it"
    })
    public Details unset(CommandSession session, ParsedArguments words) {
        Scope scope = scope(words);
        CurrentSettings current = changes.current();
        ConfigEdit edit = new ConfigEdit(current, scope);
        for (String key : words.from(0)) {
            if (!current.stored(scope).containsKey(key)) {
                throw new IllegalArgumentException("key=" + key + " has no dynamic value "
                        + (scope == Scope.NODE ? "for this node" : "for all nodes") + ", config:show " + key
                        + " shows where its value comes from");
            }
            edit.delete(key);
        }
        return changes.apply(session, edit, words);
    }

    @Command(name = "config:show", example = "config:show num.")
    @Descriptor("keys that are set: the value in effect, where it comes from, what is not applied and why")
    @Arguments({
        "[KEY]: one key with its value in each layer, or a substring of key names, including unset keys",
        "[--reveal]: shows the values of all plugins' keys, but no password of Kafka's: config:show rsm.config. --reveal"
    })
    public Output show(CommandSession session, ParsedArguments words) {
        boolean isOwnUser = Caller.of(session).isOwnUser();
        if (words.has(REVEAL) && !isOwnUser) {
            throw new IllegalArgumentException(REVEAL + " is for the node's own user: run gregor shell on the node");
        }
        Predicate<String> isRequested = key -> words.has(REVEAL)
                || (isOwnUser && words.find(0).equals(Optional.of(key)) && SecretKeys.isShownWhenNamed(key));
        LiveConfig live = changes.live();
        ConfigText text = new ConfigText(
                changes.current(), live.notApplied(), live.triedDefaults().keySet(), isRequested);
        return words.find(0).map(text::some).orElseGet(text::all);
    }

    @Command(name = "config:rollout", example = "config:rollout num.io.threads=12")
    @Descriptor("sets cluster defaults on one node after the other; all go back if one does worse")
    @Arguments({
        "KEY=VALUE...: a setting, as for config:set",
        RolloutCommands.FOR,
        RolloutCommands.MAX_ERRORS,
        RolloutCommands.MAX_LATENCY,
        RolloutCommands.SKIP,
        RolloutCommands.ALLOW_IDLE,
        RolloutCommands.DRY_RUN
    })
    public Details rollout(CommandSession session, ParsedArguments words) {
        return rollouts.run(session, RolloutKind.SETTINGS, words.pairs(words.from(0)), words, true);
    }

    private static Scope scope(ParsedArguments words) {
        return words.has(CLUSTER) ? Scope.CLUSTER : Scope.NODE;
    }
}
