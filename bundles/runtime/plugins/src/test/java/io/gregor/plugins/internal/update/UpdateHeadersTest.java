package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.plugins.internal.deploy.StockBundles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The syntax of the headers, and those that Gregor's bundles have. */
class UpdateHeadersTest {
    private static final Path ROOT = Path.of("..", "..", "..");

    @Test
    void handOverNamesItsRoundAndWhatWaits() {
        UpdateHeader header = UpdateHeader.parse("hand-over;round=2;hold=all;overlap=true");

        assertThat(header).isEqualTo(new UpdateHeader(UpdateHeader.Kind.HAND_OVER, 2, "all", true));
        assertThat(header.holds()).isEqualTo(Hold.ALL);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {"", "in-place", "hand-over", "hand-over;round=3;hold=more", "hand-over;round=3;slowly=true"})
    void whatThisReleaseDoesNotKnowMeansARestart(String header) {
        assertThat(UpdateHeader.parse(header).kind()).isEqualTo(UpdateHeader.Kind.RESTART);
    }

    @Test
    void onlyTheBundleThatRunsTheUpdateIsLastAndNothingWaitsForIt() throws IOException {
        Path plugins = ROOT.resolve("bundles/runtime/plugins");

        assertThat(bundles()).filteredOn(bundle -> headerOf(bundle).isLast()).containsExactly(plugins);
        assertThat(headerOf(plugins).holds()).isEmpty();
    }

    @Test
    void manualSaysWhatTheManifestsSay() throws IOException {
        Map<String, String> declared = new TreeMap<>();
        for (Path bundle : bundles()) {
            String how =
                    headerOf(bundle).kind().way.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            declared.put(bundle.getFileName().toString(), how + ": " + setting(bundle, UpdateHeader.EFFECT));
        }

        assertThat(documented())
                .as("the table in docs/reference/changes.md")
                .containsExactlyInAnyOrderEntriesOf(declared);
    }

    private static Map<String, String> documented() throws IOException {
        Map<String, String> rows = new TreeMap<>();
        Files.readAllLines(ROOT.resolve("docs/reference/changes.md")).stream()
                .dropWhile(line -> !line.startsWith("| bundle | how | effect |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.split("\\s*\\|\\s*", -1))
                .forEach(cells -> Stream.of(cells[1].split(", "))
                        .forEach(bundle -> rows.put(bundle.replace("`", ""), cells[2] + ": " + cells[3])));
        return rows;
    }

    /** The folders of the bundles. An update leaves plugins alone, and {@code shared} is copied into other bundles. */
    private static List<Path> bundles() throws IOException {
        return Pattern.compile("<module>(bundles/(?!shipped-plugins/|examples/|base/shared).*)</module>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)))
                .toList();
    }

    private static UpdateHeader headerOf(Path bundle) {
        return UpdateHeader.parse(setting(bundle, StockBundles.UPDATE_HEADER));
    }

    /** Reads the bundle's sources, because most bundles are built after this one. bnd prefers its own file to the pom. */
    private static String setting(Path bundle, String header) {
        Path own = bundle.resolve("bnd.bnd");
        try {
            String settings = Files.readString(Files.exists(own) ? own : own.resolveSibling("pom.xml"));
            Matcher line = Pattern.compile("(?m)^" + header + ": (.*)$").matcher(settings);
            assertThat(line.find()).as("%s in %s", header, own).isTrue();
            return line.group(1);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }
}
