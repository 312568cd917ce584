package io.gregor.testing;

import io.gregor.api.FilteredRequest;
import io.gregor.api.RequestFilter;
import io.gregor.api.TopicSettings;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigDef;

/** A filter with the mistakes that the contracts must find. */
final class Careless implements RecordFilter, RequestFilter, TopicSettings {
    @Override
    public void filterWrite(WrittenRecords records) {
        records.forEach(record -> record.replaceKey(record.value().slice()));
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        request.suspend(
                CompletableFuture.completedFuture(200_000),
                Duration.ofSeconds(1),
                size -> request.attach(new byte[size]));
    }

    @Override
    public ConfigDef topicSettings() {
        return new ConfigDef().define("filter.other.on", ConfigDef.Type.BOOLEAN, true, ConfigDef.Importance.LOW, "");
    }
}
