package io.gregor.plugins.internal.jar;

import static io.gregor.testing.Growth.RUN;

import io.gregor.testing.Growth;
import java.util.jar.Attributes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestGrowthTest {
    @ParameterizedTest
    @ValueSource(strings = {"Bundle-SymbolicName", "Bundle-Version", "Export-Package"})
    void aHeader(String name) {
        Growth.in(RUN)
                .repeating(";", "a;b=\"c\",")
                .refusing(RefusedChangeException.class)
                .check(value -> {
                    Attributes headers = new Attributes();
                    headers.putValue("Bundle-ManifestVersion", "2");
                    headers.putValue("Bundle-SymbolicName", "shop");
                    headers.putValue(name, value);
                    BundleManifest.of(headers);
                });
    }
}
