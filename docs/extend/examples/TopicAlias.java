package io.gregor.testsupport.docs;

import io.gregor.api.FilteredRequest;
import io.gregor.api.FilteredResponse;
import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import java.util.Collection;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.osgi.service.component.annotations.Component;

/**
 * Lets clients write and read the topic {@code orders} under its former name {@code purchases}. The ACLs of {@code orders} apply.
 *
 * <p>One client must use only one of the names. The alias is in no listing, and does not work for the offsets of groups, for transactions or for
 * administration.
 */
@Component
@FiltersApis(api_key = {0, 1, 2, 3})
public final class TopicAlias implements RequestFilter {
    private static final String ALIAS = "purchases";
    private static final String TOPIC = "orders";

    @Override
    public void filterRequest(FilteredRequest request) {
        Renaming names = new Renaming(ALIAS, TOPIC, () -> request.attach(ALIAS));
        switch (ApiKeys.forId(request.apiKey())) {
            case PRODUCE ->
                request.editBody(
                        ProduceRequestData.class,
                        data -> names.in(data.topicData(), t -> t.name(), (t, name) -> t.setName(name)));
            case LIST_OFFSETS ->
                request.editBody(
                        ListOffsetsRequestData.class,
                        data -> names.in(data.topics(), t -> t.name(), (t, name) -> t.setName(name)));
            case METADATA ->
                request.editBody(
                        MetadataRequestData.class,
                        data -> names.in(data.topics(), t -> t.name(), (t, name) -> t.setName(name)));
            default ->
                request.editBody(FetchRequestData.class, data -> {
                    if (names.in(data.topics(), t -> t.topic(), (t, name) -> t.setTopic(name))) {
                        data.setSessionEpoch(-1); // The later fetches of a session would not name the alias.
                    }
                });
        }
    }

    @Override
    public void filterResponse(FilteredResponse response) {
        if (response.attachment() == null) {
            return;
        }
        Renaming names = new Renaming(TOPIC, ALIAS, () -> {});
        switch (ApiKeys.forId(response.apiKey())) {
            case PRODUCE ->
                response.editBody(
                        ProduceResponseData.class,
                        data -> names.in(data.responses(), t -> t.name(), (t, name) -> t.setName(name)));
            case LIST_OFFSETS ->
                response.editBody(
                        ListOffsetsResponseData.class,
                        data -> names.in(data.topics(), t -> t.name(), (t, name) -> t.setName(name)));
            case METADATA ->
                response.editBody(
                        MetadataResponseData.class,
                        data -> names.in(data.topics(), t -> t.name(), (t, name) -> t.setName(name)));
            default ->
                response.editBody(
                        FetchResponseData.class,
                        data -> names.in(data.responses(), t -> t.topic(), (t, name) -> t.setTopic(name)));
        }
    }

    private record Renaming(String from, String to, Runnable whenFound) {
        /** Returns whether a topic has had the name. A request for the metadata of all topics has no list. */
        <T> boolean in(Collection<T> topics, Function<T, String> name, BiConsumer<T, String> setName) {
            var found = Stream.ofNullable(topics)
                    .flatMap(Collection::stream)
                    .filter(topic -> from.equals(name.apply(topic)))
                    .toList();
            found.forEach(topic -> {
                setName.accept(topic, to);
                whenFound.run();
            });
            return !found.isEmpty();
        }
    }
}
