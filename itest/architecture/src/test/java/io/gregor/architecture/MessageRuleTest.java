package io.gregor.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The wording of Gregor's messages may change, so code goes by a kind or a state. Each class that searches in a message has a reason here. */
class MessageRuleTest {
    /** A search in what is named like a message, or for a text of several words. */
    private static final Pattern SEARCH = Pattern.compile(
            "(?:[mM]essage|[rR]easons?|[rR]efusal|[rR]esult|[eE]rror|[pP]roblem|[fF]ailure)(?:\\((?:\\)|\\w+\\)))?\\)?\\s*"
                    + "(?:\\.|::)(?:contains|startsWith|endsWith|matches)\\b"
                    + "|\\.(?:contains|startsWith|endsWith)\\(\\s*\"[^\"\\n]*(?:[a-z]{2} | [a-z]{2})");

    /** The text is that of Kafka, its clients, the JDK, the system, Felix or another library. */
    private static final List<String> OF_LIBRARIES = List.of(
            "CallCommand",
            "CannotBindException",
            "CheckedCommand",
            "DiskAccess",
            "Failures",
            "FelixCommand",
            "GroupTally",
            "RepeatedLines",
            "ResponseWriter",
            "SchemaText",
            "ScramArguments",
            "StoreErrors",
            "TlsLayer",
            "WriteFault");

    /** The text is that of an earlier release, which no longer changes. */
    private static final List<String> OF_EARLIER_RELEASES =
            List.of("JournalLine", "LiveConfig", "OlderEntries", "StartCheck");

    /** The class looks for a name, or for a constant that it shares with the writer. */
    private static final List<String> FOR_NAMES = List.of(
            "ChangeWords",
            "CompiledSchema",
            "HistoryText",
            "NodeRules",
            "PluginCommands",
            "TopicConfigs",
            "UnitSandbox");

    /** The search only chooses a hint, which the class adds to the message. */
    private static final List<String> FOR_HINTS = List.of("RuleTrial");

    @Test
    void onlyTheListedClassesSearchInAMessage() {
        assertThat(Project.productSources())
                .filteredOn(file -> SEARCH.matcher(Project.read(file)).find())
                .map(Project::className)
                .as("classes that search in a message; give the refusal a StatusException.Kind instead")
                .containsExactlyInAnyOrderElementsOf(Stream.of(OF_LIBRARIES, OF_EARLIER_RELEASES, FOR_NAMES, FOR_HINTS)
                        .flatMap(List::stream)
                        .toList());
    }
}
