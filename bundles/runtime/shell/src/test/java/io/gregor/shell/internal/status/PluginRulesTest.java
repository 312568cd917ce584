package io.gregor.shell.internal.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shell.internal.shipped.ShippedPlugin;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluginRulesTest {
    @ParameterizedTest
    @CsvSource({
        "transforms-read, plugin:enable transforms --cluster",
        "transforms-write, plugin:enable transforms --cluster",
        "contracts, plugin:enable contracts --cluster",
        "contracts-dead-letters, plugin:enable contracts --cluster",
        "contractsofours, plugin:list --available"
    })
    void aMissingFilterOfAShippedPluginIsEnabled(String filter, String command) {
        List<ShippedPlugin> shipped = Stream.of("contracts", "transforms")
                .map(name -> new ShippedPlugin(name, Path.of(name + ".jar"), name, "", List.of()))
                .toList();

        assertThat(PluginRules.adviceForMissing(filter, shipped)).isEqualTo(command);
    }
}
