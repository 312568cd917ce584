package io.gregor.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.gregor.console.internal.flow.Flow;
import io.gregor.console.internal.flow.Point;
import io.gregor.console.internal.flow.ProcessorFlow;
import io.gregor.internal.dispatch.DispatchView.MetricsSummary;
import io.gregor.internal.events.NodeEvents;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenApiTest {
    private final JsonNode description = OpenApi.description(List.of());

    OpenApiTest() throws IOException {}

    @Test
    void describesExactlyTheRoutes() {
        List<Routes.Route> described = new ArrayList<>();
        description
                .get("paths")
                .forEachEntry((path, operations) -> operations.forEachEntry(
                        (method, operation) -> described.add(new Routes.Route(method.toUpperCase(Locale.ROOT), path))));

        Routes routes = new Routes(
                new Backend(null, null, null, null, Optional::empty, new NodeEvents()),
                () -> new Guards(Set.of(), false));

        assertThat(described).containsExactlyInAnyOrderElementsOf(routes.all());
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        assertThat(description.findValuesAsText("$ref"))
                .isNotEmpty()
                .allMatch(reference -> description.at(reference.substring(1)).isObject());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Routes.Status.class,
                Flow.class,
                Point.class,
                ProcessorFlow.class,
                Flow.ListenerRow.class,
                MetricsSummary.class
            })
    void aSchemaHasTheFieldsOfItsRecord(Class<?> type) {
        JsonNode properties = description.at("/components/schemas/" + type.getSimpleName() + "/properties");

        assertThat(properties.fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList());
    }
}
