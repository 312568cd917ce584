package io.gregor.node.internal.start;

import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.secrets.SecretValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Turns any exception into one line for the operator, with the settings that it mentions. Immutable. */
final class FaultLine {
    static final FaultLine WITHOUT_SETTINGS = new FaultLine(Map.of(), key -> key);

    private static final int DEEPEST_CAUSE = 20;
    private static final String END_OF_WORD = "(?![\\w-]|\\.\\w)";

    /** Where a message quotes a value. Elsewhere, a value such as {@code broker} is just a word. */
    private static final String BEFORE_VALUE = "([:='\"] ?|[Cc]lass |[Vv]alue )";

    private static final Pattern COMMON_VALUE = Pattern.compile(".{0,2}|true|false|broker|controller");

    private final Map<String, ?> values;
    private final UnaryOperator<String> setting;

    /**
     * Knows these settings.
     *
     * @param values what the operator has set, by key
     * @param setting gives {@code key=value (origin)} for a key
     */
    FaultLine(Map<String, ?> values, UnaryOperator<String> setting) {
        this.values = new TreeMap<>(values);
        this.setting = setting;
    }

    /** What has failed, its causes, and where to look. A storage fault says all that itself. */
    String of(String what, @Nullable Throwable fault, SecretValues secrets) {
        return chain(fault)
                .filter(StorageFaultException.class::isInstance)
                .findFirst()
                .map(complete -> secrets.hiddenIn(String.valueOf(complete.getMessage())))
                .orElseGet(() -> compose(what, fault, secrets));
    }

    private String compose(String what, @Nullable Throwable fault, SecretValues secrets) {
        String causes = secrets.hiddenIn(causes(what, fault));
        String advice = causes.isEmpty() ? "" : "; " + advice(causes);
        return (secrets.hiddenIn(what) + causes.replaceFirst("\\.$", "") + advice)
                .replaceAll("(?:(?<!\\s)\\s+)?\\R\\s*", " ");
    }

    /** Leaves out exceptions that only wrap another, or that repeat what is already said. */
    private static String causes(String what, @Nullable Throwable fault) {
        List<String> said = new ArrayList<>(List.of(what));
        chain(fault).filter(one -> !isWrapper(one)).forEachOrdered(one -> {
            String message = one.getMessage();
            String type = one.getClass().getSimpleName();
            if (message == null) {
                said.add(type);
            } else if (said.stream().noneMatch(earlier -> earlier.contains(message))) {
                boolean isPlain = one instanceof KafkaException || one instanceof IllegalArgumentException;
                said.add(isPlain ? message : type + ": " + message);
            }
        });
        return String.join(": ", said).substring(what.length());
    }

    private static Stream<Throwable> chain(@Nullable Throwable fault) {
        return Stream.iterate(fault, Objects::nonNull, Throwable::getCause).limit(DEEPEST_CAUSE);
    }

    private static boolean isWrapper(Throwable fault) {
        Throwable cause = fault.getCause();
        return cause != null && (fault.getMessage() == null || cause.toString().equals(fault.getMessage()));
    }

    private String advice(String causes) {
        List<String> suspects = settings(key -> mentions(causes, "(?<![\\w.])", key));
        if (suspects.isEmpty()) {
            suspects = settings(key -> Stream.of(String.valueOf(values.get(key)).split(","))
                    .map(String::strip)
                    .filter(COMMON_VALUE.asMatchPredicate().negate())
                    .anyMatch(value -> mentions(causes, BEFORE_VALUE, value)));
        }
        return suspects.isEmpty() ? "logs/server.log has the stack trace" : "check " + String.join(" and ", suspects);
    }

    private List<String> settings(Predicate<String> isMentioned) {
        return values.keySet().stream().filter(isMentioned).map(setting).toList();
    }

    private static boolean mentions(String text, String before, String word) {
        return Pattern.compile(before + Pattern.quote(word) + END_OF_WORD)
                .matcher(text)
                .find();
    }
}
