package io.gregor.example.masking;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FiltersApis;
import io.gregor.api.NodeSettings;
import io.gregor.api.RequestFilter;
import io.gregor.api.TopicNames;
import io.gregor.api.records.EditedProduce;
import io.gregor.api.records.EditedRecords;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Masks fields of JSON values in Produce requests, according to the dynamic settings {@code example.masking.topics} and
 * {@code example.masking.fields}. The filter refuses a request that it cannot mask, and it fails closed, so nothing is
 * stored unmasked. Shared: any thread.
 */
@Component(property = "service.ranking:Integer=1000")
@FiltersApis(
        api_key = 0,
        filter_fails = "closed",
        filter_time_ms = 2_000,
        filter_limit_ms = 20_000,
        filter_allocated_bytes = 512 * 1024 * 1024)
public final class MaskingFilter implements RequestFilter {
    private static final Logger LOGGER = LoggerFactory.getLogger(MaskingFilter.class);
    /** The first Produce version that identifies topics by id. */
    private static final short TOPIC_IDS = 13;

    private final TopicNames topics;
    private final NodeSettings.Owned settings;
    private volatile MaskingRules rules = MaskingRules.NONE;

    /** Loads the rules, so they are in effect before the first request. */
    @Activate
    public MaskingFilter(@Reference NodeSettings settings, @Reference TopicNames topics) {
        this.topics = topics;
        this.settings = settings.own(MaskingRules.PREFIX, values -> {
            MaskingRules proposed = MaskingRules.of(values);
            return () -> {
                rules = proposed;
                LOGGER.info("masking by new rules from now on");
            };
        });
    }

    @Deactivate
    void stop() {
        settings.close();
    }

    @Override
    public void filterRequest(FilteredRequest request) {
        MaskingRules now = rules;
        if (now.fields().isEmpty()) {
            return;
        }
        ProduceRequest produce = request.body(ProduceRequest.class);
        ValueMask mask = new ValueMask(now.fields());
        try {
            ProduceRequest masked = EditedProduce.edit(
                    produce,
                    (topic, partition, records) -> now.covers(name(topic, request.apiVersion()))
                            ? EditedRecords.edit(records, mask)
                            : records);
            if (masked != produce) {
                request.replaceBody(masked);
            }
        } catch (ApiException unmaskable) {
            request.refuse(Errors.forException(unmaskable), String.valueOf(unmaskable.getMessage()));
        }
    }

    /** The metadata of a new topic may not have reached this broker. The producer then refreshes and retries. */
    private String name(TopicProduceData topic, short version) {
        if (version < TOPIC_IDS) {
            return topic.name();
        }
        return topics.name(topic.topicId())
                .orElseThrow(() -> new UnknownTopicIdException("this broker knows no topic id=" + topic.topicId()));
    }
}
