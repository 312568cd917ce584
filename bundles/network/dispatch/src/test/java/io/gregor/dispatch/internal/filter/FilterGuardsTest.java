package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.shared.topics.PluginTopicConfigs;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilterGuardsTest {
    private static final RecordFilter ON_WRITE = new RecordFilter() {
        @Override
        public void filterWrite(WrittenRecords records) {}
    };

    private final FilterFixture node = new FilterFixture();
    private final FilterGuards guards = new FilterGuards(node.filters.registry);

    @AfterEach
    void close() {
        node.filters.registry.close();
    }

    @Test
    void filterThatThisNodeLacksGuardsBothDirections() {
        assertThat(guards.recordFilter(image(), ApiKeys.FETCH, "guarded")).contains("check");
        assertThat(guards.recordFilter(image(), ApiKeys.PRODUCE, "guarded")).contains("check");
    }

    @ParameterizedTest
    @CsvSource({
        "PRODUCE,guarded,true",
        "PRODUCE,orders-eu,true",
        "PRODUCE,one,true",
        "PRODUCE,one-more,false",
        "FETCH,guarded,false"
    })
    void recordFilterGuardsItsTopicsInItsDirection(ApiKeys api, String topic, boolean isGuarded) {
        node.filters.add(null, ON_WRITE, 0, "filter.name", "check", "topic", List.of("orders*", "one"));

        assertThat(guards.recordFilter(image(), api, topic).isPresent()).isEqualTo(isGuarded);
    }

    @ParameterizedTest
    @CsvSource({
        "api.key,1,true",
        "api.key,-1,true",
        "api.key,0,false",
        "filter.fails,open,false",
        "topic,t*,true",
        "topic,other,false",
        "principal,User:ANONYMOUS,true",
        "principal,User:bob,false",
        "listener,OTHER,true"
    })
    void requestFilterGuardsIfItFailsClosed(String key, String value, boolean isGuarded) {
        node.filters.add(Filters.onRequest(request -> {}), 1, "filter.fails", "closed", key, value);

        assertThat(guards.requestFilter(KafkaPrincipal.ANONYMOUS, ApiKeys.FETCH, "t")
                        .isPresent())
                .isEqualTo(isGuarded);
    }

    private static MetadataImage image() {
        Uuid id = TopicMessages.id("guarded");
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new TopicRecord().setName("guarded").setTopicId(id));
        delta.replay(PluginTopicConfigs.record(id, "filter.check.mode", "on").message());
        return delta.apply(MetadataProvenance.EMPTY);
    }
}
