package io.gregor.architecture;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A module of the root pom. Rules take their modules from there, so that none escapes them by its place. Immutable.
 *
 * @param folder its path from the root of the source tree
 */
record MavenModule(String folder) {
    static final String VERSION = inRootPom("version").get(0);

    static List<MavenModule> all() {
        return inRootPom("module").stream().map(MavenModule::new).toList();
    }

    static List<MavenModule> below(String parent) {
        return all().stream()
                .filter(module -> Path.of(module.folder).startsWith(parent))
                .toList();
    }

    static MavenModule named(String name) {
        return all().stream()
                .filter(module -> module.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    String name() {
        return path().getFileName().toString();
    }

    Path path() {
        return Project.ROOT.resolve(folder);
    }

    Path jar() {
        return path().resolve("target/" + name() + "-" + VERSION + ".jar");
    }

    private static List<String> inRootPom(String element) {
        return Pattern.compile("<" + element + ">([^<]+)<")
                .matcher(Project.read("pom.xml"))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
