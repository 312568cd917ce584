package io.gregor.console.internal.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gregor.console.internal.access.AllowedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The description of the API: {@code openapi.json}, and a path for each allowed command. Immutable. */
final class OpenApi {
    private OpenApi() {}

    static JsonNode description(List<AllowedCommand> ofPlugins) throws IOException {
        try (InputStream file = OpenApi.class.getResourceAsStream("/openapi.json")) {
            JsonNode description = Call.JSON.readTree(file);
            Stream.concat(AllowedCommand.ALL.stream(), ofPlugins.stream())
                    .forEach(command -> add(command, description.withObjectProperty("paths")));
            return description;
        }
    }

    private static void add(AllowedCommand command, ObjectNode paths) {
        Routes.Route route = Routes.routeOf(command);
        ObjectNode operation =
                paths.putObject(route.path()).putObject(route.method().toLowerCase(Locale.ROOT));
        operation.put("operationId", command.name().replaceAll("\\W", "_"));
        operation.put("summary", command.summary());
        operation.put(
                "description",
                "Runs `" + command.name() + " -o json`. Needs " + command.need().text() + "."
                        + (command.options().isEmpty() ? "" : " Options: " + String.join(" ", command.options())));
        if (command.isChange()) {
            operation.putObject("requestBody").put("$ref", "#/components/requestBodies/Arguments");
        } else {
            operation.putArray("parameters").addObject().put("$ref", "#/components/parameters/Argument");
        }
        ObjectNode responses = operation.putObject("responses");
        responses.putObject("200").put("$ref", "#/components/responses/Output");
        responses.putObject("default").put("$ref", "#/components/responses/Refusal");
    }
}
