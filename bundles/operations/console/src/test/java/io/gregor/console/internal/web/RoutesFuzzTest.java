package io.gregor.console.internal.web;

import static io.gregor.testing.Growth.RUN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.console.internal.access.Rights;
import io.gregor.console.internal.access.Sessions;
import io.gregor.console.internal.access.User;
import io.gregor.console.internal.access.Users;
import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.events.NodeEvents;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Commands;
import io.gregor.internal.shell.Invoker;
import io.gregor.internal.shell.Need;
import io.gregor.testing.FakeAuthorization;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.Fuzzer;
import io.gregor.testing.Growth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The user has every ACL but is not the node's own. The shell only notes the words of a command. */
class RoutesFuzzTest {
    private static final ObjectMapper STRICT =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final FakeNodeConfig CONFIG = FakeNodeConfig.of();
    private static final User JANE = new User("jane", false, () -> true);
    private static final String KEY = "KEY";
    private static final String HEADERS =
            "\nHost:node:80\nOrigin:http://node:80\nAuthorization:Bearer KEY\nContent-Type:application/json";

    private static final List<CommandSpec> SPECS = List.of(
            spec("topic:list", Need.LOGIN, "--sort", "--top"),
            spec("group:lag", Need.LOGIN, "--sort", "--top"),
            spec("config:set", Need.ALTER_CONFIGS, "--dry-run", "--cluster"),
            spec("listener:add", Need.ALTER_CONFIGS, "--dry-run", "--set"),
            spec("plugin:keep", Need.OWNER));

    private final Sessions sessions = new Sessions(() -> 0);

    /** The words are empty if no command has run. */
    private record Outcome(RemoteExchange exchange, String key, List<String> words) {
        String header(String name) {
            return exchange.getRequestHeaders().getFirst(name);
        }

        List<String> arguments() {
            return words.subList(1, words.size());
        }
    }

    @Test
    void aCommandRunsOnlyForASessionOfTheOwnOrigin() {
        Fuzzer.ofText(
                        "GET /api/topic/list?arg=a%20b&arg=--top=1" + HEADERS,
                        "POST /api/config/set" + HEADERS + "\nSec-Fetch-Site:same-origin",
                        "POST /api/plugin/keep" + HEADERS,
                        "GET /api/flow?role=broker&afterMs=1" + HEADERS,
                        "GET /console/pages/login.js\nHost:[::1]:80")
                .words("..", "%2e%2e/", "%00", "/", "&", ".example.org", "@", "DELETE", "session")
                .refusing(URISyntaxException.class)
                .allocating(1 << 20, 512)
                .check(input -> respond(new String(input, ISO_8859_1), "{}".getBytes(UTF_8)), (input, outcome) -> {
                    assertResponded(outcome);
                    if (!outcome.words().isEmpty()) {
                        assertAllowed(outcome);
                    }
                });
    }

    @Test
    void aBodyIsRefusedOrOneObjectWhoseArgumentsReachTheShell() {
        Fuzzer.ofText("{\"arguments\":[\"a=\\u00e9\",\"--dry-run\"],\"b\":[1.5,null,{}]}")
                .allocating(1 << 20, 512)
                .check(input -> respond("POST /api/config/set" + HEADERS, input), (input, outcome) -> {
                    assertResponded(outcome);
                    if (!outcome.words().isEmpty()) {
                        assertThat(STRICT.readTree(input).path("arguments"))
                                .map(JsonNode::textValue)
                                .isEqualTo(outcome.arguments());
                    }
                });
    }

    @Test
    void aLoginNeedsThePassword() {
        Fuzzer.ofText("{\"user\":\"jane\",\"password\":\"secret\"}", "{\"token\":\"secret\"}")
                .allocating(1 << 20, 512)
                .check(input -> respond("POST /api/session" + HEADERS, input), (input, outcome) -> {
                    assertResponded(outcome);
                    assertThat(outcome.exchange().responseText()).doesNotContain("secret");
                    if (outcome.exchange().getResponseCode() == Call.OK) {
                        assertThat(STRICT.readTree(input).path("password").textValue())
                                .isEqualTo("secret");
                    }
                });
    }

    @Test
    void wordsOfAQueryAreRefusedOrArriveUnchanged() {
        Fuzzer.ofText("name~a+b&arg=%41 --sort=-lag --top 3 -1")
                .words("--", "-o", "\u2014", "--watch")
                .allocating(1 << 20, 4096)
                .check(
                        input -> respond("GET /api/group/lag?" + query(input) + HEADERS, new byte[0]),
                        (input, outcome) -> {
                            if (outcome.words().isEmpty()) {
                                assertThat(outcome.exchange().responseText()).contains("unknown option=");
                            } else {
                                assertThat(outcome.arguments()).isEqualTo(words(input));
                                assertThat(outcome.arguments().stream().takeWhile(word -> !word.equals("--")))
                                        .filteredOn(word -> word.matches("(?s)\\p{Pd}[\\p{Pd}\\p{L}].*"))
                                        .allMatch(option -> option.matches("(?s)--(sort|top)(=.*)?"));
                            }
                        });
    }

    @Test
    void noSettingThatChoosesCodeReachesTheShell() {
        Fuzzer.ofText("A :1 --set a=1 --set=b.c=2", "--set principal.builder.class=a.B", "--set=a=${env:B}")
                .words(".class", "--set=", "${", "metric.reporters")
                .allocating(1 << 20, 4096)
                .check(
                        input -> respond(
                                "POST /api/listener/add" + HEADERS,
                                STRICT.writeValueAsBytes(Map.of("arguments", words(input)))),
                        (input, outcome) -> assertThat(outcome.words())
                                .noneMatch(word -> word.contains("${"))
                                .noneMatch(word -> word.matches("(?s)(--set=)?[^=]*(\\.class|metric\\.reporters)=.*")));
    }

    @Test
    void bodiesAndHeadersTakeLinearTime() {
        Growth.in(RUN, "{\"arguments\":[\"" + RUN + "\"]}", "{\"arguments\":[" + RUN + "\"a\"]}")
                .repeatingOnly("a", " ", "[", "{\"a\":", "\"a=b\",", "${", ".class")
                .check(body -> respond("POST /api/config/set" + HEADERS, body.getBytes(UTF_8)));
        Growth.in("GET /api/topic/list\nHost:" + RUN, "GET /api/topic/list\nHost:node\nOrigin:" + RUN)
                .check(head -> respond(head, new byte[0]));
    }

    private static void assertResponded(Outcome outcome) throws IOException {
        RemoteExchange exchange = outcome.exchange();
        assertThat(exchange.getResponseCode()).isBetween(200, 499);
        if (exchange.getResponseCode() >= Refusal.MALFORMED
                && !exchange.getRequestMethod().equals("HEAD")) {
            assertThat(outcome.words()).isEmpty();
            assertThat(STRICT.readTree(exchange.responseText()).path("error").textValue())
                    .isNotBlank();
        }
    }

    private static void assertAllowed(Outcome outcome) {
        CommandSpec command = SPECS.stream()
                .filter(one -> one.name().equals(outcome.words().get(0)))
                .findFirst()
                .orElseThrow();
        assertThat(command.console()).isNotEqualTo(Need.OWNER);
        assertThat(outcome.exchange().getRequestMethod()).isEqualTo(command.readOnly() ? "GET" : "POST");
        assertThat(outcome.header("Authorization")).contains(outcome.key());
        assertThat(outcome.header("Host")).matches("(?i)(node|[\\d.]+|\\[.*])(:\\d+)?");
        if (outcome.header("Origin") != null) {
            assertThat(outcome.header("Origin")).matches("(?i)https?://" + Pattern.quote(outcome.header("Host")));
        }
    }

    private static List<String> words(byte[] input) {
        return List.of(new String(input, UTF_8).split(" ", 100));
    }

    private static String query(byte[] input) {
        return words(input).stream()
                .map(word -> "arg=" + URLEncoder.encode(word, UTF_8))
                .collect(Collectors.joining("&"));
    }

    /** The head has the method and the target, then a line for each header. */
    private Outcome respond(String head, byte[] body) throws IOException, URISyntaxException {
        String key = sessions.open(JANE);
        String[] lines = head.split("[\r\n]", -1);
        String[] start = lines[0].split(" /", 2);
        RemoteExchange exchange = new RemoteExchange(start[0], new URI(start.length == 2 ? "/" + start[1] : "/"), body);
        Stream.of(lines)
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(header -> header.length == 2)
                .forEach(header -> exchange.getRequestHeaders().add(header[0], header[1].replace(KEY, key)));
        List<String> ran = new ArrayList<>();
        Commands shell = new NotingShell(ran);
        Backend backend = new Backend(
                () -> CONFIG,
                null,
                new OneUser(sessions),
                (role, afterMs) -> Optional.empty(),
                () -> Optional.of(shell),
                new NodeEvents());
        new Routes(backend, () -> new Guards(Set.of("node"), true)).handle(exchange);
        return new Outcome(exchange, key, ran);
    }

    private static CommandSpec spec(String name, Need need, String... options) {
        return new CommandSpec(
                name,
                "",
                List.of(),
                "",
                "",
                CommandSpec.Prints.TABLE,
                need == Need.LOGIN,
                CommandSpec.Judged.NEVER,
                need,
                List.of(options),
                0,
                false,
                null);
    }

    private record NotingShell(List<String> ran) implements Commands {
        @Override
        public List<CommandSpec> specs() {
            return SPECS;
        }

        @Override
        public Commands.Result run(CommandSpec spec, Invoker user, List<String> words, Consumer<Proposal> check) {
            ran.add(spec.name());
            ran.addAll(words);
            return new Commands.Result(0, "[]", "");
        }
    }

    private record OneUser(Sessions sessions) implements Users {
        @Override
        public Optional<String> needingAlter(Proposal change) {
            return Optional.empty();
        }

        @Override
        public boolean takesPasswords() {
            return true;
        }

        @Override
        public Optional<User> check(String name, String password) {
            return Optional.of(JANE).filter(user -> name.equals(user.name()) && password.equals("secret"));
        }

        @Override
        public Rights rights(User user, InetAddress address) {
            return new Rights(user, address, new FakeAuthorization());
        }
    }
}
