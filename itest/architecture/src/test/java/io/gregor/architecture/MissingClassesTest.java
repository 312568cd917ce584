package io.gregor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each bundle of the distribution can load the classes that its code and its embedded libraries name. Unit tests cannot
 * show this, because their class path has every class. A class that is named only in a string is not found.
 */
class MissingClassesTest {
    private static final String LIST = "itest/architecture/src/test/resources/missing-classes.txt";
    private static final List<PackagedJar> BUNDLES = jarsIn("bundles", "plugins", "examples");
    private static final List<PackagedJar> CLASS_PATH = jarsIn("lib");

    /** A class that a bundle cannot load, and a class in the bundle that names it. */
    private record Missing(String bundle, String named, String user) {
        @Override
        public String toString() {
            return bundle + " " + named + " " + user;
        }
    }

    @Test
    void bundlesLackOnlyTheListedClasses() {
        List<Missing> missing = new ArrayList<>();
        for (PackagedJar bundle : BUNDLES) {
            missing.addAll(missingIn(bundle, bundle.classes().keySet()));
        }

        Findings findings = new Findings();
        for (String entry : Project.read(LIST).split("\n")) {
            Pattern pattern = Pattern.compile(Pattern.quote(entry).replace("*", "\\E\\S*\\Q"));
            if (!entry.isEmpty()
                    && !entry.startsWith("#")
                    && !missing.removeIf(one -> pattern.matcher(one.toString()).matches())) {
                findings.add("listed, but not missing: " + entry);
            }
        }
        missing.forEach(one -> findings.add(one.toString()));
        findings.assertNone("each line has a bundle, a class that it cannot load, and who names that class; "
                + "import or embed the class in bnd.bnd, or say in " + LIST + " why it is never needed");
    }

    @Test
    void eachParagraphOfTheListBeginsWithItsReason() {
        assertThat(Project.read(LIST).split("\n\n")).allMatch(paragraph -> paragraph.startsWith("# "));
    }

    @Test
    void eachBundleOfTheBuildIsChecked() {
        assertThat(MavenModule.below("bundles"))
                .map(MavenModule::name)
                .filteredOn(name -> !name.equals("shared"))
                .isSubsetOf(BUNDLES.stream().map(PackagedJar::name).toList());
    }

    @Test
    void findsAnImportThatOnlyAnEmbeddedLibraryNeeds() {
        PackagedJar whole = PackagedJar.read(MavenModule.named("schemas").jar());
        Set<String> imports = new HashSet<>(whole.imports());
        imports.remove("com.fasterxml.jackson.annotation");
        PackagedJar broken = new PackagedJar(whole.file(), whole.classes(), imports, whole.exports());

        assertThat(missingIn(broken, Set.of("org.apache.avro.util.internal.JacksonUtils")))
                .map(Missing::named)
                .contains("com.fasterxml.jackson.annotation.PropertyAccessor");
    }

    private static List<Missing> missingIn(PackagedJar bundle, Set<String> users) {
        String name = bundle.name();
        Map<String, Boolean> loadable = new HashMap<>();
        return users.stream()
                .flatMap(user -> bundle.namedBy(user).stream()
                        .filter(named -> !loadable.computeIfAbsent(named, type -> canLoad(bundle, type)))
                        .map(named -> new Missing(name, named, user)))
                .toList();
    }

    /** Searches in the framework's order. An imported package hides the bundle's own classes of that package. */
    private static boolean canLoad(PackagedJar bundle, String type) {
        String pack = type.substring(0, Math.max(0, type.lastIndexOf('.')));
        if (type.startsWith("java.") || type.startsWith("sun.")) {
            return true; // the framework asks the JDK for these, without an import
        }
        if (!bundle.imports().contains(pack)) {
            return bundle.classes().containsKey(type);
        }
        return Stream.concat(BUNDLES.stream(), CLASS_PATH.stream())
                        .anyMatch(jar ->
                                jar.exports().contains(pack) && jar.classes().containsKey(type))
                || ClassLoader.getPlatformClassLoader().getResource(type.replace('.', '/') + ".class") != null;
    }

    private static List<PackagedJar> jarsIn(String... folders) {
        try (Stream<Path> files = Files.walk(Project.DISTRIBUTION)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .filter(file -> Stream.of(folders)
                            .map(Project.DISTRIBUTION::resolve)
                            .anyMatch(file::startsWith))
                    .sorted()
                    .map(PackagedJar::read)
                    .toList();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
