package io.gregor.shell.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.shell.internal.request.ConnectionCommands;
import io.gregor.shell.internal.request.HandlerCommands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.felix.gogo.runtime.CommandProcessorImpl;
import org.apache.felix.gogo.runtime.threadio.ThreadIOImpl;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Parameter;
import org.apache.felix.service.command.Process;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandRunnerTest {
    /** Commands as they are written in other bundles. */
    public static final class Samples {
        private final CountDownLatch entered = new CountDownLatch(1);

        public String list(String... words) {
            return String.join("+", words);
        }

        public String lb(
                @Parameter(names = "-s", presentValue = "true", absentValue = "false") boolean isShort,
                String... names) {
            return isShort + " " + List.of(names);
        }

        public String info(long id) {
            return "id " + id;
        }

        public String info(String name) {
            return "name " + name;
        }

        public void warn() {
            System.err.println("warned");
        }

        public void miss() {
            Process.Utils.current().error(1);
        }

        public void print() {
            System.out.println("printed");
        }

        public String fail() {
            throw new IllegalArgumentException("port=0 must be > 0");
        }

        public String breakDown() {
            throw new AssertionError("no figures");
        }

        public int read() throws Exception {
            return System.in.read();
        }

        public String who(CommandSession session) {
            return Caller.of(session).user();
        }

        public void hang() throws InterruptedException {
            entered.countDown();
            new CountDownLatch(1).await();
        }
    }

    /** Static, because it replaces the standard streams of the whole process. */
    private static final ThreadIOImpl THREAD_IO = new ThreadIOImpl();

    private final CommandProcessorImpl processor = new CommandProcessorImpl(THREAD_IO);
    private final List<CommandPage> pages = new ArrayList<>();
    private final CommandRunner runner = new CommandRunner(
            processor,
            isWanted ->
                    pages.stream().filter(page -> isWanted.test(page.name())).toList());
    private final Samples samples = new Samples();

    @BeforeAll
    static void takeStreams() {
        THREAD_IO.start();
    }

    @AfterAll
    static void giveStreamsBack() {
        THREAD_IO.stop();
    }

    @BeforeEach
    void addCommands() {
        for (String function :
                new String[] {"list", "print", "fail", "read", "hang", "who", "breakDown", "info", "warn"}) {
            add("sample", samples, function);
        }
        add("felix", samples, "lb");
        DeclaredCommand.of(new ConnectionCommands()).forEach(this::add);
        DeclaredCommand.of(new HandlerCommands()).forEach(this::add);
    }

    private void add(DeclaredCommand command) {
        processor.addCommand(command.page().scope(), command, command.page().function());
        pages.add(command.page());
    }

    private void add(String scope, Object service, String function) {
        processor.addCommand(scope, service, function);
        pages.add(CommandPage.of(scope, function, scope + ":" + function, service.getClass()));
    }

    @AfterEach
    void stop() {
        processor.stop();
    }

    @Test
    void answersWithWhatACommandReturnsOrPrints() {
        assertThat(run("sample:list a client=kcat b~c * 8 --x=y://z:0,-1"))
                .isEqualTo("0 a+client=kcat+b~c+*+8+--x=y://z:0,-1\n");
        assertThat(run("sample:print")).isEqualTo("0 printed\n");
    }

    @Test
    void redirectionWritesWhatACommandReturnsOrPrints(@TempDir Path folder) {
        assertThat(runIn(folder, "sample:list old > out; sample:list a b > out; sample:print >> out"))
                .isEqualTo("0 ");
        assertThat(runIn(folder, "name = out; sample:print | sample:list piped >> $name"))
                .isEqualTo("0 ");
        assertThat(runIn(folder, "f = { sample:list $1 >> 'out' }; f nested")).isEqualTo("0 ");

        assertThat(folder.resolve("out")).hasContent("a+b\nprinted\npiped\nnested\n");
    }

    @Test
    void commandThatFailsLeavesTheFileAlone(@TempDir Path folder) throws IOException {
        add("felix", samples, "warn");
        add("sample", samples, "miss");
        Path file = Files.writeString(folder.resolve("out"), "reviewed");

        for (String line :
                List.of("sample:fail", "sample:unknown", "sample:fail | sample:print", "sample:miss", "felix:warn")) {
            assertThat(runIn(folder, line + " > out")).startsWith("1 ");
            assertThat(runIn(folder, line + " >> new")).startsWith("1 ");
        }

        assertThat(file).hasContent("reviewed");
        assertThat(folder.resolve("new")).doesNotExist();
    }

    @Test
    void fileThatCannotBeWrittenStopsTheCommand(@TempDir Path folder) {
        assertThat(runIn(folder, "sample:warn > missing/out"))
                .startsWith("1 the node cannot write file=" + folder.resolve("missing/out"))
                .doesNotContain("warned");
    }

    @Test
    void takesAPercentSignBehindANumberAsIt() {
        assertThat(run("sample:list 30% --share=7.5% 'a 8%' \"9%\" %(1 + 2)"))
                .isEqualTo("0 30%+--share=7.5%+a 8%+9%+3\n");
    }

    @Test
    void answersAFaultWithItsMessageAndStatusOne() {
        assertThat(run("sample:fail")).isEqualTo("1 port=0 must be > 0\n");
        assertThat(run("sample:list (")).startsWith("1 ");
    }

    @Test
    void reportsWhichErrorACommandMet() {
        assertThat(run("sample:breakDown")).isEqualTo("1 java.lang.AssertionError: no figures\n");
    }

    @Test
    void namesTheNearestCommandWhenThereIsNone() {
        assertThat(run("sample:lst"))
                .isEqualTo("1 unknown command=sample:lst, did you mean sample:list? help lists all\n");
    }

    @Test
    void givesCommandsNoInput() {
        assertThat(run("sample:read")).isEqualTo("0 -1\n");
    }

    @Test
    void aCommandLineCannotChangeItsCaller() {
        assertThat(run("sample:who")).isEqualTo("0 jane\n");
        assertThat(run(".gregor.caller = mallory; sample:who")).doesNotContain("mallory");
    }

    @Test
    void endsAnInterruptedCommand() throws InterruptedException {
        CompletableFuture<String> reply = new CompletableFuture<>();
        Thread worker = new Thread(() -> reply.complete(run("sample:hang")));
        worker.start();
        samples.entered.await();

        worker.interrupt();

        assertThat(reply)
                .succeedsWithin(Duration.ofSeconds(10))
                .satisfies(late -> assertThat(late).startsWith("1 ").contains("took too long"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Pa$sword1",
                "a;b",
                "a|b",
                ">",
                "a\\b",
                "[::1]:9092",
                "it's",
                "\"a\"",
                " a  b ",
                "",
                "a\nb",
                "=",
                "#a",
                "(a)",
                "{a,b}",
                "~",
                "*",
                "30%",
                "null",
                "true",
                "007",
                "1e3",
                "30d",
                "-1",
                "12",
                "zwölf"
            })
    void passesAWordUnchanged(String word) {
        assertThat(run("sample:list", word)).isEqualTo("0 " + word + "\n");
        assertThat(run("sample:list", word, "4", word)).isEqualTo("0 " + word + "+4+" + word + "\n");
    }

    @Test
    void aNumberSelectsTheMethodThatTakesOne() {
        assertThat(run("sample:info", "12")).isEqualTo("0 id 12\n");
        assertThat(run("sample:info", "012")).isEqualTo("0 name 012\n");
    }

    @Test
    void theFirstWordIsOnlyAName() {
        assertThat(run("sample:print;", "sample:print")).startsWith("1 unknown command");
        assertThat(run("sample:list key=secret", "b")).startsWith("2 ").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"print", "PRINT", "*:print", "sample:who;print", "sample:list (print)", "sample:who | print"})
    void aShortNameRunsNothing(String line) {
        assertThat(run(line)).doesNotStartWith("0").doesNotContain("printed");
    }

    @Test
    void aShortNameGetsItsFullNamesUnlessItOnlyReads() {
        assertThat(run("list", "4"))
                .isEqualTo("2 command=list needs its scope, type connection:list or handler:list or sample:list\n");
        assertThat(run("lb -s")).isEqualTo(run("lb", "-s")).isEqualTo("0 true []\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "connection:list --json",
                "connection:list a -v",
                "connection:list —json",
                "queue:show --all",
                "QUEUE:Show -a",
                "lb --token=secret",
                "sample:info -x"
            })
    void refusesAnUnknownOptionWithStatusTwo(String line) {
        assertThat(run(line))
                .isEqualTo(run(line.split(" ")))
                .startsWith("2 unknown option=")
                .doesNotContain("secret");
    }

    @Test
    void refusesArgumentsThatNoMethodTakes() {
        assertThat(run("queue:show", "broker")).startsWith("2 ").contains("help queue:show");
    }

    @Test
    void twoHyphensEndTheOptions() {
        assertThat(run("connection:list", "--", "--help")).startsWith("0 ").contains("(none)");
        assertThat(run("sample:info", "--", "-x")).isEqualTo("0 name -x\n");
    }

    @Test
    void aFrameworkCommandThatPrintsAnErrorFails() {
        add("felix", samples, "warn");

        assertThat(run("felix:warn")).isEqualTo("1 warned\n");
        assertThat(run("sample:warn")).isEqualTo("0 warned\n");
    }

    @Test
    void aPluginMayParseItsOwnOptions() {
        assertThat(run("sample:list", "-h", "host", "--json")).isEqualTo("0 -h+host+--json\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sample:fail --help", "sample:list a --help", "connection:list -h", "lb --json --help"})
    void showsTheHelpInsteadOfRunningTheCommand(String line) {
        assertThat(run(line)).isEqualTo(run(line.split(" "))).startsWith("0 ").contains("example: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sample:fail", "sample:lst", "print", "sample:list (", "queue:show -x", "sample:warn"})
    void keepsErrorsOutOfTheOutput(String line) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        runner.run(List.of(line), new Caller("jane"), output, errors);

        assertThat(output.size()).isZero();
        assertThat(errors.size()).isPositive();
    }

    /** The status, and what was printed. */
    private String run(String... arguments) {
        return runIn(Path.of(""), arguments);
    }

    private String runIn(Path directory, String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = runner.run(List.of(arguments), new Caller("jane").in(directory.toString()), output, output);
        return status + " " + output.toString(StandardCharsets.UTF_8);
    }
}
