package io.gregor.itest.plugins.filters;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FilteredRecord;
import io.gregor.api.records.FilteredRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.kafka.common.config.ConfigDef;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** A plugin that treats each record as its value says, after a short wait. */
public final class WordFilter implements BundleActivator, RecordFilter, TopicSettings {
    public static final String PLUGIN = "io.gregor.itest.words";

    /** What a topic's readers find behind each value. */
    public static final String SUFFIX = "filter.words.suffix";

    /** The client id from which no record is hidden. */
    public static final String INSIDER = "insider";

    private static final ConfigDef KEYS =
            new ConfigDef().define(SUFFIX, ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "A suffix.");

    @Override
    public void start(BundleContext context) {
        context.registerService(
                new String[] {RecordFilter.class.getName(), TopicSettings.class.getName()},
                this,
                FrameworkUtil.asDictionary(Map.of("filter.name", "words")));
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public ConfigDef topicSettings() {
        return KEYS;
    }

    @Override
    public void filterWrite(WrittenRecords records) {
        later(records, (record, word) -> {
            if (word.equals("bad")) {
                records.refuse(record, "a bad word");
            }
        });
    }

    @Override
    public void filterRead(FetchedRecords records) {
        later(records, (record, word) -> {
            if (word.equals("noise")) {
                records.hideFromGroup(record);
            } else if (word.equals("secret") && !records.context().clientId().equals(INSIDER)) {
                records.hide(record);
            } else {
                record.replaceValue(UTF_8.encode(word + records.settings().getString(SUFFIX)));
            }
        });
    }

    private static void later(FilteredRecords records, BiConsumer<FilteredRecord, String> work) {
        records.suspend(
                new CompletableFuture<>().completeOnTimeout("", 5, TimeUnit.MILLISECONDS),
                Duration.ofSeconds(5),
                any -> records.forEach(record ->
                        work.accept(record, UTF_8.decode(record.value()).toString())));
    }
}
