package io.gregor.itest.plugins.filters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.TopicSettings;
import io.gregor.api.cluster.Topics;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.CommandProvider;
import io.gregor.api.shell.ShellCommand;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** A plugin that stops consumers at the values in a topic's list. Only version 2 takes a value with a star. */
public final class RuleList implements BundleActivator, RecordFilter, TopicSettings, CommandProvider {
    public static final String PLUGIN = "io.gregor.itest.rules";
    public static final String KEY = "filter.rules.list";

    private static final ConfigDef KEYS =
            new ConfigDef().define(KEY, ConfigDef.Type.LIST, "", ConfigDef.Importance.LOW, "The values.");

    private volatile BundleContext bundle;

    @Override
    public void start(BundleContext context) {
        bundle = context;
        context.registerService(
                new String[] {
                    RecordFilter.class.getName(), TopicSettings.class.getName(), CommandProvider.class.getName()
                },
                this,
                FrameworkUtil.asDictionary(Map.of("filter.name", "rules")));
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public ConfigDef topicSettings() {
        return KEYS;
    }

    @Override
    public void checkTopic(String topic, AbstractConfig proposed) {
        if (bundle.getBundle().getVersion().getMajor() < 2
                && proposed.getList(KEY).toString().contains("*")) {
            throw new ConfigException("a star is unknown");
        }
    }

    @Override
    public void filterRead(FetchedRecords records) {
        records.forEach(record -> {
            if (records.settings()
                    .getList(KEY)
                    .contains(UTF_8.decode(record.value()).toString())) {
                records.refuseFrom(record, Errors.TOPIC_AUTHORIZATION_FAILED, "a listed value");
            }
        });
    }

    @ShellCommand(
            name = "rules:add",
            help = "adds a value",
            arguments = {"TOPIC", "VALUE", "[--force]"},
            example = "rules:add a b")
    public String add(CommandCall call) {
        return call.changeTopic(call.arguments().get(0), KEYS, stored -> {
            String list = (stored.containsKey(KEY) ? stored.get(KEY) + "," : "")
                    + call.arguments().get(1);
            return call.has("--force") ? Map.of(KEY, list, "gregor.force", "true") : Map.of(KEY, list);
        });
    }

    @ShellCommand(name = "rules:clear", help = "deletes the list", arguments = "TOPIC", example = "rules:clear a")
    public String clear(CommandCall call) {
        return call.changeTopic(call.arguments().get(0), Collections.singletonMap(KEY, null));
    }

    @ShellCommand(name = "rules:file", help = "shows a path", arguments = "FILE", example = "rules:file a")
    public String file(CommandCall call) {
        return call.file(call.arguments().get(0)).toString();
    }

    @ShellCommand(name = "rules:stored", help = "reads up to 'end'", arguments = "TOPIC", example = "rules:stored a")
    public String stored(CommandCall call) throws Exception {
        List<String> values = new CopyOnWriteArrayList<>();
        CompletableFuture<String> all = new CompletableFuture<>();
        CompletableFuture<Void> following = bundle.getService(bundle.getServiceReference(Topics.class))
                .followStored(call.arguments().get(0), Topics.Start.EARLIEST, records -> {
                    records.forEach(record -> values.add(new String(record.value(), UTF_8)));
                    if (values.contains("end")) {
                        all.complete(String.join(" ", values));
                    }
                });
        try {
            return all.get(1, TimeUnit.MINUTES);
        } finally {
            following.cancel(false);
        }
    }
}
