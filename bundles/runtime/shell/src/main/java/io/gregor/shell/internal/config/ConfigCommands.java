package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.shell.Need;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Output;
import io.gregor.shell.internal.rollout.RolloutCommands;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Commands that set, unset and show settings. Immutable. */
@Component(service = {CommandSet.class, ConfigCommands.class})
public final class ConfigCommands implements CommandSet {

    private static final String REVEAL = "--reveal";
    private static final String JSON = ChangeSubmitter.JSON + " warnings";

    private final ChangeSubmitter changes;
    private final RolloutCommands rollouts;

    /** Called by Declarative Services. */
    @Activate
    public ConfigCommands(@Reference ChangeSubmitter changes, @Reference RolloutCommands rollouts) {
        this.rollouts = rollouts;
        this.changes = changes;
    }

    @Command(
            name = "config:set",
            help = "changes settings of the running node; if one value is refused, none is applied",
            arguments = {
                "KEY=VALUE...: a setting; put it in single quotes if it has spaces or one of ; | & < > $ # [ { \\",
                "[--unset KEY]...: a dynamic value to delete in the same change",
                "[--cluster]: changes the cluster default instead of this node's value",
                ChangeSubmitter.STEPWISE + "config:set num.replica.fetchers=8 --stepwise",
                ListenerChanges.SKIP,
                "[--dry-run]: validates the change without applying it"
            },
            example = "config:set max.connections.per.ip=50",
            details = """
                    To make the node read a listener's key store or a config provider's reference again, set the key to
                    the value that it already has. See docs/reference/shell.md#commands-that-change-settings.""",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--stepwise", "--skip", "--unset"})
    @JsonNames(JSON)
    public Details set(Invocation call) {
        return change(call, call.pairs(call.from(0)), call.values("--unset"));
    }

    @Command(
            name = "config:unset",
            help = "deletes dynamic values; the cluster default, the file or Kafka's default applies again",
            arguments = {
                "KEY...: keys with a dynamic value",
                "[--cluster]: changes the cluster default instead of this node's value",
                ChangeSubmitter.STEPWISE + "config:unset num.io.threads --stepwise",
                ListenerChanges.SKIP,
                "[--dry-run]: validates the change without applying it"
            },
            example = "config:unset max.connections.per.ip",
            console = Need.ALTER_CONFIGS,
            httpOptions = {"--dry-run", "--cluster", "--stepwise", "--skip"})
    @JsonNames(JSON)
    public Details unset(Invocation call) {
        return change(call, Map.of(), call.from(0));
    }

    private Details change(Invocation call, Map<String, String> values, List<String> deleted) {
        Scope scope = ListenerChanges.scope(call);
        CurrentSettings current = changes.current();
        ConfigEdit edit = new ConfigEdit(current, scope);
        values.forEach(edit::set);
        for (String typed : deleted) {
            // Everywhere else, a listener's name is shown in upper case.
            String lowerCase = typed.toLowerCase(Locale.ROOT);
            String key = ListenerLayoutKeys.contain(lowerCase)
                            && !current.stored(scope).containsKey(typed)
                    ? lowerCase
                    : typed;
            if (values.containsKey(key)) {
                throw new IllegalArgumentException("key=" + key + " is both set and unset, give it once");
            }
            if (!current.stored(scope).containsKey(key)) {
                throw new IllegalArgumentException("key=" + key + " has no dynamic value "
                        + (scope == Scope.NODE ? "for this node" : "for all nodes") + ", config:show " + key
                        + " shows where its value comes from");
            }
            edit.delete(key);
        }
        return changes.apply(call, edit);
    }

    @Command(
            name = "config:show",
            help = "shows the settings in effect, where each comes from, and why a stored value is not applied",
            arguments = {
                "[KEY]: a full key shows its value from each source; part of a key lists all matching keys, with defaults",
                "[--reveal]: also shows the values of plugins' keys, as in config:show rsm.config. --reveal;"
                        + " Kafka's passwords stay hidden"
            },
            example = "config:show num.",
            details = """
                    The JSON names for `KEY` apply only to a full key. For the values that are hidden, see
                    docs/reference/configuration.md#secrets.""",
            readOnly = true,
            console = Need.DESCRIBE_CONFIGS)
    @JsonNames({"settings{key value from notApplied}", "KEY: key value from thisNode allNodes atStart notApplied about"
    })
    public Output show(Invocation call) {
        boolean isOwnUser = call.caller().isOwnUser();
        if (call.has(REVEAL) && !isOwnUser) {
            throw new IllegalArgumentException(REVEAL + " is for the node's own user: run gregor shell on the node");
        }
        Predicate<String> isRequested = key -> call.has(REVEAL)
                || (isOwnUser && call.find(0).equals(Optional.of(key)) && SecretKeys.isShownWhenNamed(key));
        LiveConfig live = changes.live();
        ConfigText text = new ConfigText(
                changes.current(), live.notApplied(), live.triedDefaults().keySet(), isRequested);
        return call.find(0).map(text::some).orElseGet(text::all);
    }

    @Command(
            name = "config:rollout",
            help = "sets cluster defaults on one node at a time, and rolls all back if errors or latency rise",
            arguments = {
                "KEY=VALUE...: a setting, as for config:set",
                RolloutCommands.FOR,
                RolloutCommands.MAX_ERRORS,
                RolloutCommands.MAX_LATENCY,
                RolloutCommands.SKIP,
                RolloutCommands.ALLOW_IDLE,
                RolloutCommands.DRY_RUN
            },
            example = "config:rollout num.io.threads=12",
            details = "See docs/operate/rollout.md.")
    public Details rollout(Invocation call) {
        return rollouts.run(call, RolloutKind.SETTINGS, call.pairs(call.from(0)), true);
    }
}
