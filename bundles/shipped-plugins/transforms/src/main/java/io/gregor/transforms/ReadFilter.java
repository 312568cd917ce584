package io.gregor.transforms;

import io.gregor.api.TopicSettings;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.FiltersRecords;
import io.gregor.api.records.RecordFilter;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Shows each consumer its view of a topic. A record that a rule cannot read is hidden. Immutable. */
@Component
@FiltersRecords(
        filter_name = "transforms-read",
        filter_time_ms = Transforms.LIMIT_MS,
        filter_limit_ms = Transforms.LIMIT_MS,
        filter_allocated_bytes = Transforms.LIMIT_BYTES)
public final class ReadFilter implements RecordFilter, TopicSettings {
    private final Transforms transforms;

    @Activate
    public ReadFilter(@Reference Transforms transforms) {
        this.transforms = transforms;
    }

    @Override
    public void filterRead(FetchedRecords records) {
        transforms.apply(Direction.READ, records, records::hide, (record, rule) -> records.hide(record));
    }

    @Override
    public boolean passesUnread(FetchedRecords batch, int count) {
        return transforms.passesUnread(Direction.READ, batch, count);
    }

    @Override
    public ConfigDef topicSettings() {
        return Direction.READ.definition();
    }

    @Override
    public void checkTopic(String topic, AbstractConfig proposed) {
        Direction.READ.rules(proposed);
    }
}
