package io.gregor.shell.internal.state;

import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.TopicsImage;

/** The cluster at one moment, as the sections of the file. Owned by the thread that runs the command. */
record LiveState(Caller caller, List<Section> sections, PluginParts plugins, TopicsImage topics) {
    private List<String> names() {
        return sections.stream().map(Section::name).toList();
    }

    private boolean has(AclOperation right) {
        return caller.may(right, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    private void require(AclOperation right) {
        caller.require(right, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }

    /** Returns every section that the user may see. An empty one would tell {@code --prune} to empty it, so the others are left out. */
    Details export() {
        Map<String, Object> file = new LinkedHashMap<>();
        List<String> notes = new ArrayList<>();
        List<String> hidden = new ArrayList<>();
        for (Section section : sections) {
            if (section.right().map(this::has).orElse(true)) {
                file.put(section.name(), section.export(notes::add));
            } else {
                hidden.add(section.name());
            }
        }
        if (has(AclOperation.DESCRIBE_CONFIGS)) {
            plugins.sections(false, names()).forEach(part -> file.put(part.name(), part.export("")));
        }
        if (!hidden.isEmpty()) {
            notes.add(
                    "sections=" + String.join(",", hidden) + " are left out, because this user may not describe them");
        }
        Details details = new Details().print(Json.of(file)).withNotes(notes);
        file.forEach(details::with);
        return details;
    }

    /** Compares each section that the file has. The plugins come first, because the others must know which will come or go. */
    Plan compare(FileValue file, ParsedArguments options) {
        if (file.isEmpty()) {
            throw file.wrong("it is empty; state:export writes a file to begin with");
        }
        Plan plan = new Plan(options, isReassigning());
        if (plan.prunes()) {
            file.children().values().stream()
                    .filter(section -> section.content() == null)
                    .findFirst()
                    .ifPresent(bare -> {
                        throw bare.wrong(
                                "it has no value, as in a file that is cut off; write {} or [] to prune all of it");
                    });
        }
        if (plan.prunes() && file.get("plugins").isPresent()) {
            plan.needed().addAll(plugins.keepingRules(topics.topicsByName().keySet(), file.child("topics")));
        }
        List<PluginParts.Part> parts = plugins.sections(false, names());
        sections.stream().filter(PluginsSection.class::isInstance).forEach(section -> compare(section, file, plan));
        plugins.requireKnown(
                file,
                Stream.concat(names().stream(), parts.stream().map(PluginParts.Part::name))
                        .toList(),
                plan);
        sections.stream()
                .filter(section -> !(section instanceof PluginsSection))
                .forEach(section -> compare(section, file, plan));
        for (PluginParts.Part part : parts) {
            if (file.get(part.name()).isPresent() || plan.leaving().contains(part.plugin())) {
                require(AclOperation.DESCRIBE_CONFIGS);
                part.compare("", file, plan, step -> step);
            }
        }
        return plan;
    }

    private boolean isReassigning() {
        return topics.topicsById().values().stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .anyMatch(partition -> partition.addingReplicas.length > 0);
    }

    private void compare(Section section, FileValue file, Plan plan) {
        if (file.get(section.name()).isPresent()) {
            section.right().ifPresent(this::require);
            section.compare(file.child(section.name()), plan);
        }
    }
}
