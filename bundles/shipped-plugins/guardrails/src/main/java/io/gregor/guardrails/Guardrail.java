package io.gregor.guardrails;

import io.gregor.rules.ClientSelector;
import io.gregor.rules.Durations;
import io.gregor.rules.Names;
import io.gregor.rules.RuleJson;
import io.gregor.rules.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One rule: a check with its limit, whom it applies to, and what it does. It is stored as JSON. Shared: any thread. */
final class Guardrail {
    static final String PREFIX = "guardrails.rule.";
    static final List<String> SELECTORS = List.of("principal", "except", "client", "software", "topic");
    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,5})/([sm])");
    private static final Pattern RANGE = Pattern.compile("(\\w*+)\\.\\.(\\w*+)");

    /** Each mode counts the requests that it hits. */
    enum Mode {
        OBSERVE,
        THROTTLE,
        REFUSE
    }

    final String name;
    final RuleJson json;
    final Check check;
    final Mode mode;
    private final ClientSelector clients;
    private final Names software;
    private final Names topics;
    private final Predicate<Fact> breaks;
    private final @Nullable Rate rate;

    /** Throws an IllegalArgumentException for the user. */
    Guardrail(String name, RuleJson json) {
        this.name = RuleJson.checkName(name);
        this.json = json.only(
                Stream.concat(SELECTORS.stream(), Stream.of("check", "mode")).toList());
        String[] typed = (json.text("check", "") + "=").split("=", 2);
        String limit = typed[1].replaceFirst("=$", "");
        check = Words.parse(Check.class, "check", typed[0]);
        mode = Words.parse(Mode.class, "mode", json.text("mode", "observe"));
        clients = ClientSelector.of(json);
        software = new Names(json.texts("software"));
        topics = new Names(json.texts("topic"));
        rate = check.kind == Check.Kind.RATE ? rate(limit) : null;
        breaks = breach(limit);
        require(
                rate == null || mode != Mode.REFUSE,
                "is a rate, and a refusal makes clients retry faster; use mode=throttle");
        require(check.isOfTopics() || topics.isEmpty(), "concerns no topic; leave --topic out");
        require(
                check != Check.MIN_VERSION || !software.isEmpty(),
                "needs --software, such as apache-kafka-java; connection:list shows the names");
    }

    private Rate rate(String limit) {
        Matcher parts = RATE.matcher(limit);
        requireForm(parts.matches());
        return new Rate(
                Long.parseLong(parts.group(1)),
                Durations.parse("1" + parts.group(2)).orElseThrow());
    }

    private Predicate<Fact> breach(String limit) {
        requireForm(limit.isEmpty() == (check.kind == Check.Kind.FLAG));
        return switch (check.kind) {
            case RATE, FLAG -> fact -> true;
            case VERSION -> {
                requireForm(limit.matches("\\d{1,4}(\\.\\d{1,4}){0,2}"));
                long oldest = Client.rank(limit);
                yield fact -> fact.amount() < oldest;
            }
            case RANGE -> {
                Matcher parts = RANGE.matcher(limit);
                requireForm(parts.matches());
                long least = parts.group(1).isEmpty() ? 0 : bound(parts.group(1));
                long most = parts.group(2).isEmpty() ? Long.MAX_VALUE : bound(parts.group(2));
                requireForm(least <= most);
                yield fact -> fact.amount() < least || fact.amount() > most;
            }
            case PATTERN -> {
                try {
                    var pattern = com.google.re2j.Pattern.compile(limit);
                    yield fact -> !pattern.matches(fact.topic());
                } catch (com.google.re2j.PatternSyntaxException wrong) {
                    throw new IllegalArgumentException("check=" + this + ": " + wrong.getMessage(), wrong);
                }
            }
        };
    }

    /** A retention without a unit is in milliseconds, like the topic's setting. */
    private long bound(String text) {
        if (check == Check.RETENTION) {
            Optional<Duration> time = Durations.parse(text, "ms");
            requireForm(time.isPresent());
            return time.orElseThrow().toMillis();
        }
        requireForm(text.matches("\\d{1,10}"));
        return Long.parseLong(text);
    }

    private void requireForm(boolean holds) {
        require(holds, "must be like " + check.example());
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException("check=" + this + " " + otherwise);
        }
    }

    /** For a rate, whether the fact counts. An unknown topic that is deleted could be a protected one. */
    boolean hits(Client client, Fact fact) {
        return fact.check() == check
                && clients.selects(client.principal(), client.id())
                && software.admit(client.software().softwareName())
                && (topics.admit(fact.topic())
                        || (check == Check.NO_DELETE && fact.topic().isEmpty()))
                && breaks.test(fact);
    }

    @Nullable
    Rate rate() {
        return rate;
    }

    /** The check as it was typed. */
    @Override
    public String toString() {
        return json.text("check", "");
    }
}
