package io.gregor.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bundle imports engine, api, internal-api, its copy of shared, libraries and itself; never another bundle of ours. */
class ImportRuleTest {
    private static final String API = "io.gregor.api..";
    private static final String INTERNAL_API = "io.gregor.internal..";
    private static final String RESIDENT = "io.gregor.internal.resident.";
    private static final String ENGINE = "io.gregor.engine..";
    private static final String SHARED = "io.gregor.shared..";

    /** Who imports a resident package besides, or instead of, the bundle of its name. */
    private static final Map<String, List<String>> FURTHER_OWNERS = Map.of(
            "coordinator", List.of("io.gregor.groups..", RESIDENT + "groups..", "io.gregor.transactions.."),
            "plugins", List.of("io.gregor.internal.context.."));

    private static final List<String> API_BUNDLES = List.of("api", "internal-api");
    private static final Path BUNDLES = Path.of("..", "..", "bundles");
    private static JavaClasses product;

    @BeforeAll
    static void readTheProduct() throws IOException {
        List<JarFile> jars = new ArrayList<>();
        for (String bundle : bundles()) {
            jars.add(new JarFile(jar(BUNDLES.resolve(bundle)).toFile()));
        }
        for (String bundle : API_BUNDLES) {
            jars.add(new JarFile(jar(BUNDLES.resolve(bundle)).toFile()));
        }
        product = new ClassFileImporter()
                .withImportOption(location -> location.contains("!/io/gregor/"))
                .importJars(jars);
    }

    static List<String> bundles() throws IOException {
        try (Stream<Path> folders = Files.list(BUNDLES)) {
            return folders.filter(folder -> Files.exists(folder.resolve("pom.xml")))
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> !name.equals("engine") && !API_BUNDLES.contains(name))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void bundleImportsNoOtherBundleOfOurs(String bundle) {
        String own = packageOf(bundle) + "..";

        assertThat(product.that(resideInAPackage(own)))
                .as("classes of %s", bundle)
                .isNotEmpty();
        noClasses()
                .that()
                .resideInAPackage(own)
                .should()
                .dependOnClassesThat(resideInAPackage("io.gregor..")
                        .and(resideOutsideOfPackages(own, API, INTERNAL_API, ENGINE, SHARED)))
                .check(product);
    }

    @ParameterizedTest
    @MethodSource("bundles")
    void packagesOfABundleHaveNoCycle(String bundle) {
        slices().matching("io.gregor.(**)")
                .should()
                .beFreeOfCycles()
                .check(product.that(resideInAPackage(packageOf(bundle) + "..")));
    }

    static List<String> examples() throws IOException {
        return bundles().stream().filter(name -> name.startsWith("example-")).toList();
    }

    /** The examples use only what every plugin author can use. */
    @ParameterizedTest
    @MethodSource("examples")
    void examplesKnowNoInternals(String bundle) {
        noClasses()
                .that()
                .resideInAPackage(packageOf(bundle) + "..")
                .should()
                .dependOnClassesThat(resideInAnyPackage(INTERNAL_API, ENGINE, SHARED))
                .check(product);
    }

    /** What these lack, strangers lack too. The manifest also covers their copies of shared helpers. */
    @ParameterizedTest
    @ValueSource(strings = {"contracts", "guardrails", "transforms", "faults", "balance"})
    void shippedPluginsImportOnlyThePublicApi(String bundle) throws IOException {
        noClasses()
                .that()
                .resideInAnyPackage(packageOf(bundle) + "..", "io.gregor.shared.rules")
                .should()
                .dependOnClassesThat(resideInAnyPackage(INTERNAL_API, ENGINE))
                .check(product);
        try (JarFile jar = new JarFile(jar(BUNDLES.resolve(bundle)).toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Import-Package"))
                    .contains("io.gregor.api")
                    .doesNotContainPattern("io\\.gregor\\.(?!api)");
        }
    }

    @Test
    void apiKnowsNoInternals() {
        noClasses()
                .that()
                .resideInAPackage(API)
                .should()
                .dependOnClassesThat(resideInAPackage("io.gregor..").and(resideOutsideOfPackages(API)))
                .check(product);
    }

    @Test
    void internalApiKnowsNoBundle() {
        noClasses()
                .that()
                .resideInAPackage(INTERNAL_API)
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.gregor..").and(resideOutsideOfPackages(API, INTERNAL_API, ENGINE)))
                .check(product);
    }

    /** Each bundle has its own copy of a helper, so its type means nothing to another bundle, or to a successor. */
    @Test
    void noSeamOrResidentMentionsASharedHelper() {
        assertThat(product.that(resideInAPackage(SHARED))).isNotEmpty();
        noClasses()
                .that()
                .resideInAnyPackage(API, INTERNAL_API)
                .should()
                .dependOnClassesThat(resideInAPackage(SHARED))
                .check(product);
    }

    static List<String> residents() throws IOException {
        Path sources = BUNDLES.resolve("internal-api/src/main/java").resolve(RESIDENT.replace('.', '/'));
        try (Stream<Path> folders = Files.list(sources)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("residents")
    void onlyItsOwnersImportAResidentPackage(String name) {
        String resident = RESIDENT + name + "..";
        List<String> owners = new ArrayList<>(List.of(resident, packageOf(name) + ".."));
        owners.addAll(FURTHER_OWNERS.getOrDefault(name, List.of()));

        assertThat(product.that(resideInAPackage(resident))).isNotEmpty();
        noClasses()
                .that()
                .resideOutsideOfPackages(owners.toArray(String[]::new))
                .should()
                .dependOnClassesThat(resideInAPackage(resident))
                .check(product);
    }

    /** bnd copies whole packages, and those that they use. */
    @Test
    void packagesOfSharedHaveNoCycle() {
        slices().matching("io.gregor.shared.(*)").should().beFreeOfCycles().check(product);
    }

    /** The engine has the types of {@code kafka.metrics.reporters} in Java. */
    @Test
    void noBundleUsesTheScalaCore() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage("kafka..", "scala..")
                        .and(not(nameMatching(
                                "kafka\\.(metrics\\.KafkaMetricsReporter(MBean)?|utils\\.VerifiableProperties)"))))
                .check(product);
    }

    @Test
    void onlyTheTwoApiBundlesExportPackagesOfOurs() throws IOException {
        for (String bundle : bundles()) {
            try (JarFile jar = new JarFile(jar(BUNDLES.resolve(bundle)).toFile())) {
                String exported = jar.getManifest().getMainAttributes().getValue("Export-Package");
                assertThat(exported == null ? "" : exported)
                        .as("Export-Package of %s", bundle)
                        .doesNotContain("io.gregor");
            }
        }
    }

    private static String packageOf(String bundle) {
        return "io.gregor." + bundle.replace('-', '.');
    }

    private static Path jar(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("target"))) {
            return files.filter(file -> file.getFileName().toString().matches(".*(?<!-sources|-javadoc)\\.jar"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
