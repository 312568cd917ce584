package io.gregor.plugins.internal.switching;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MissingImportTest {
    private static final String RANGE = "(&(osgi.wiring.package=io.gregor.api)(version>=2.0.0)(!(version>=3.0.0)))";

    @Test
    void wrongVersionNamesBoth() {
        assertThat(MissingImport.refuse(Map.of(RANGE, List.of("1.0.0"))).line())
                .isEqualTo("wrong version: it is built for io.gregor.api [2.0.0,3.0.0), this node has 1.0.0;"
                        + " build it against io.gregor.api 1.0.0");
    }

    @Test
    void recommendsTheHighestOfSeveralExportedVersions() {
        assertThat(MissingImport.refuse(Map.of(RANGE, List.of("1.10.0", "1.2.0")))
                        .line())
                .endsWith("this node has 1.2.0 and 1.10.0; build it against io.gregor.api 1.10.0");
    }

    @Test
    void missingPackageNamesIt() {
        RefusedChangeException why = MissingImport.refuse(Map.of("(osgi.wiring.package=com.example.a)", List.of()));

        assertThat(why.reason()).isEqualTo("package missing: it needs com.example.a, which no bundle here exports");
        assertThat(why.missingPackage()).isEqualTo("com.example.a");
    }

    @Test
    void namesAllPackagesAtOnce() {
        RefusedChangeException why = MissingImport.refuse(Map.of(
                "(osgi.wiring.package=b)", List.of(), RANGE, List.of("1.0.0"), "(osgi.wiring.package=a)", List.of()));

        assertThat(why.reason())
                .startsWith("package missing: it needs a, b, which")
                .contains("wrong version", "io.gregor.api");
    }

    @Test
    void versionsAreReadFromTheFilter() {
        assertThat(MissingImport.versions(RANGE)).isEqualTo("[2.0.0,3.0.0)");
        assertThat(MissingImport.versions("(&(osgi.wiring.package=a)(version>=1.4.0))"))
                .isEqualTo("1.4.0 or higher");
        assertThat(MissingImport.versions("(osgi.wiring.package=a)")).isEqualTo("0 or higher");
    }
}
