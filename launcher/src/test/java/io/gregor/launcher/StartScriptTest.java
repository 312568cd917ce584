package io.gregor.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which release {@code bin/gregor} starts, and with which options. */
class StartScriptTest extends StartScriptRig {
    private static final String RECORDING = "-XX:+RecordDynamicDumpInfo";
    private static final String JMX = "-Dcom.sun.management.jmxremote.";

    @ParameterizedTest
    @CsvSource({"0.9.1, node/updates/0.10.0-7", "0.10.0-SNAPSHOT, my dist", "1.0.0, my dist"})
    void startsTheNewerOfTheInstalledReleaseAndTheLastUpdate(String installed, String started) throws Exception {
        write("my dist/lib/launcher-" + installed + ".jar", "");
        writeScripts("node/updates/0.10.0-7");
        write("node/updates/0.10.0-7/lib/launcher-0.10.0.jar", "");
        write("node/updates/applied", "0.9.2-3\n0.10.0-7\n");

        assertThat(run("gregor start --override 'a=b c' --home node"))
                .contains("-Dgregor.dist=" + root.resolve(started), "-Dgregor.home=" + root.resolve("node"), "a=b c");
    }

    @ParameterizedTest
    @CsvSource({"gregor.service, applied, 78", "gregor.service, trying, 1", "gregor.service, next, 1", "'', applied, 1"
    })
    void refusesWithAStatusOfItsOwnOnlyUnderAUnitAndOutsideAnUpdate(String unit, String list, int status)
            throws Exception {
        write("node/updates/" + list, "");

        assertThat(run("GREGOR_UNIT=" + unit + " JAVA_HOME=none gregor start --home node"))
                .endsWith("status=" + status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.10.0-8", "../../my dist"})
    void refusesAnUpdateThatIsNotThere(String name) throws Exception {
        write("my dist/lib/launcher-0.1.0.jar", "");
        write("node/updates/applied", name + "\n");

        assertThat(run("gregor start --home node"))
                .endsWith("status=1")
                .first()
                .asString()
                .contains("is incomplete; delete " + root.resolve("node/updates"));
    }

    @ParameterizedTest
    @CsvSource({"applied, false", "applied, true", "next, false", "base, true"})
    void refusesAListOfUpdatesThatItCannotRead(String list, boolean hasNewPackage) throws Exception {
        writeScripts("old");
        write("my dist/lib/launcher-1.0.0.jar", "");
        write("node/updates/base", root.resolve(hasNewPackage ? "old" : "my dist") + "\n1.0.0");
        write("node/updates/" + list, "1.0.0-1");
        String setup = "chmod -R a+rX .; chmod 0 node/updates/" + list + ";"
                + " [ $EUID != 0 ] || { chown -R 65534 node; user='setpriv --reuid=65534 --clear-groups'; };";

        assertThat(run(setup + " $user gregor start --home node"))
                .hasSize(2)
                .endsWith("status=1")
                .first()
                .asString()
                .startsWith("gregor: file=" + root + "/node/updates/" + list + " cannot be read; ");
        assertThat(root.resolve("node/updates/" + list)).exists();
    }

    @Test
    void runsNoUpdateThatIsReachedThroughALink() throws Exception {
        write("elsewhere/applied", "0.10.0-7\n");

        assertThat(run("mkdir node; ln -s ../elsewhere node/updates; gregor start --home node"))
                .endsWith("status=1")
                .first()
                .asString()
                .contains("is a link or belongs to another user");
    }

    @ParameterizedTest
    @CsvSource({"start, gregor", "check, gregor check"})
    void namesTheJarsThatTheDistributionLacks(String command, String prefix) throws Exception {
        write("my dist/lib/jars.txt", "# a comment\n\nlib/log\nlib/log-api\nbundles/70/groups");
        write("my dist/lib/log-api-2.0.jar", "");

        assertThat(run("gregor " + command))
                .hasSize(2)
                .endsWith("status=1")
                .first()
                .asString()
                .startsWith(prefix + ": distribution=" + root + "/my dist is incomplete")
                .contains("it lacks files=lib/log-*.jar,bundles/70/groups-*.jar; ");

        write("my dist/lib/log-1.jar", "");
        write("my dist/bundles/70/groups-1.0-SNAPSHOT.jar", "");
        assertThat(run("gregor " + command)).endsWith("status=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "check", "status"})
    void refusesAnOlderJavaInOneLine(String command) throws Exception {
        write("jdk/release", "JAVA_VERSION=\"21.0.8\"");

        assertThat(run("gregor " + command))
                .hasSize(2)
                .doesNotContain("status=0")
                .first()
                .asString()
                .endsWith("/jdk/bin/java is Java 21; install Java 25 or newer, and set JAVA_HOME to it");
    }

    @Test
    void recordsClassesByDefault() throws Exception {
        assertThat(run("gregor start"))
                .contains(RECORDING, "-Xmx1g", "-XX:+UseG1GC")
                .noneMatch(line -> line.startsWith(JMX) || line.startsWith("gregor:"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GREGOR_OPTS=-javaagent:a.jar",
                "KAFKA_OPTS='-Da=b -javaagent:a.jar'",
                "JAVA_TOOL_OPTIONS=-javaagent:a.jar",
                "JDK_JAVA_OPTIONS='\"-javaagent:a b.jar\"'",
                "_JAVA_OPTIONS=-agentpath:a.so",
                "KAFKA_JMX_OPTS=-agentlib:jdwp",
                "JDK_JAVA_OPTIONS=@options",
                "GREGOR_OPTS=-Xshare:off",
                "GREGOR_OPTS=-XX:ArchiveClassesAtExit=a.jsa",
                "rm jdk/lib/server/classes.jsa;"
            })
    void recordsNoClassesWhereThatEndsTheJvm(String setup) throws Exception {
        assertThat(run(setup + " gregor start")).contains("status=0").doesNotContain(RECORDING);
    }

    @Test
    void replacesAClassArchiveThatIsCutOff() throws Exception {
        Path archive = run("gregor start").stream()
                .filter(line -> line.startsWith("-Dgregor.class.archive="))
                .map(line -> Path.of(line.substring(line.indexOf('=') + 1)))
                .findFirst()
                .orElseThrow();
        ClassArchive.publish(Files.write(root.resolve("dumped"), new byte[1_000]), archive);
        assertThat(run("gregor start")).contains("-XX:SharedArchiveFile=" + archive);

        Files.delete(archive);
        Files.write(archive, new byte[500]);

        assertThat(run("gregor start"))
                .contains(RECORDING, "status=0")
                .noneMatch(line -> line.startsWith("-XX:SharedArchiveFile"))
                .first()
                .asString()
                .startsWith("gregor: the class archive is cut off");
        assertThat(archive).doesNotExist();
    }

    @Test
    void recordsOnlyVerifiedClasses() throws Exception {
        String off = "-XX:-BytecodeVerificationRemote";

        assertThat(run("GREGOR_OPTS=" + off + " gregor start"))
                .contains("status=0")
                .doesNotContain(RECORDING);
        assertThat(run("KAFKA_OPTS=" + off + " GREGOR_OPTS=-XX:+BytecodeVerificationRemote gregor start"))
                .contains(RECORDING);
    }

    @Test
    void theClassPathBeginsWithTheEngineAndLacksBundlesThatAnUpdateReplaces() throws Exception {
        for (String level : List.of("05", "10", "20", "25", "30")) {
            write("my dist/bundles/" + level + "/b.jar", "");
        }

        assertThat(run("gregor start"))
                .containsSequence(
                        "-cp",
                        Stream.of("10", "01", "05", "20")
                                .map(level -> root + "/my dist/bundles/" + level + "/b.jar:")
                                .collect(Collectors.joining("", "", root + "/my dist/lib/a.jar")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:CompileThresholdScaling=1.0", "-XX:CompileCommandFile=mine", "-XX:C1MaxInlineSize=35"})
    void theOperatorsCompilerOptionsReplaceTheDefaults(String option) throws Exception {
        assertThat(run("gregor start")).contains("-XX:CompileCommand=MaxNodeLimit,org.apache.felix.*::*,1");
        assertThat(run("JAVA_TOOL_OPTIONS=" + option + " gregor start"))
                .contains("status=0")
                .noneMatch(line -> line.matches("-XX:(Tier|C1|Compile).*"));
    }

    @Test
    void theOperatorsHeapGetsNoYoungGenerationThatMayNotFit() throws Exception {
        assertThat(run("gregor start")).contains("-XX:NewSize=48m");
        assertThat(run("KAFKA_HEAP_OPTS=-Xmx64m gregor start")).noneMatch(line -> line.contains("NewSize"));
    }

    @Test
    void onlyAHeapThatGrowsOnDemandIsMarkedLaterThanKafkas() throws Exception {
        assertThat(run("gregor start")).contains("-XX:InitiatingHeapOccupancyPercent=60", "-XX:-G1UseAdaptiveIHOP");
        assertThat(run("KAFKA_HEAP_OPTS=-Xms1g gregor start"))
                .contains("-XX:InitiatingHeapOccupancyPercent=35")
                .doesNotContain("-XX:-G1UseAdaptiveIHOP");
    }

    /** The JVM prints a compile command that it cannot parse, and goes on without it. */
    @Test
    void theJvmAcceptsTheCompilersOptions() throws Exception {
        assertThat(run(
                        "gregor start | grep -E '^-XX:(Tier|C1|Compile)' | xargs sh -c '\"$0\" \"$@\" -version' '%s/bin/java' 2>/dev/null"
                                .formatted(System.getProperty("java.home"))))
                .containsExactly("status=0");
    }

    @Test
    void aShellOfWindowsIsToldWhereGregorRuns() throws Exception {
        assertThat(run("OSTYPE=msys gregor start")).contains("status=1").anyMatch(line -> line.contains("use WSL"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shell help", "format info", "version", "status", "watch"})
    void toolsDoNotLoadTheNodesAgent(String tool) throws Exception {
        assertThat(run("JAVA_TOOL_OPTIONS=-javaagent:a.jar KAFKA_OPTS=-javaagent:a.jar gregor " + tool))
                .contains("status=0")
                .noneMatch(line -> line.contains("javaagent"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "check", "format info", "call", "demo"})
    void librariesMayLoadNativeCodeWithoutAWarning(String command) throws Exception {
        assertThat(run("gregor " + command)).contains("--enable-native-access=ALL-UNNAMED", "status=0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-XX:-UseBiasedLocking",
                "-Xnoagent",
                "-d64",
                "-XX:MaxGCPauseMillis=soon",
                "-Djava.security.manager=allow"
            })
    void checkNamesAnOptionThatJavaRefuses(String option) throws Exception {
        String variables = "JAVA_HOME=" + System.getProperty("java.home") + " KAFKA_OPTS='-XX:+UseG1GC " + option + "'";

        assertThat(run(variables + " gregor check"))
                .hasSize(2)
                .endsWith("status=1")
                .first()
                .asString()
                .contains("refuses", option.replaceFirst("-XX:-?", ""), "KAFKA_OPTS");
    }

    @Test
    void checkJudgesByTheNodesSecurityProperties() throws Exception {
        assertThat(run("KAFKA_OPTS='-Djava.security.properties=own.security -Da=1' gregor check"))
                .contains("-Djava.security.properties=own.security", "status=0")
                .doesNotContain("-Da=1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_OPTS=-Djava.security.manager=allow GREGOR_OPTS=-Djava.security.manager=disallow gregor check",
                "KAFKA_OPTS=-Djava.security.manager=allow gregor check --help"
            })
    void checkRefusesNoOptionThatHasNoEffect(String line) throws Exception {
        assertThat(run(line)).endsWith("status=0");
    }

    @Test
    void checkTakesOptionsThatJavaAccepts() throws Exception {
        write(
                "jdk/bin/java",
                "#!/bin/sh\ncase $* in *CheckCommand*) echo checked ;; *) exec " + System.getProperty("java.home")
                        + "/bin/java \"$@\" ;; esac");

        assertThat(
                        run(
                                "KAFKA_OPTS='-XX:+UnlockDiagnosticVMOptions -XX:+DebugNonSafepoints -Xlog:gc:gc.log -Djava.security.manager=disallow' gregor check"))
                .containsExactly("checked", "status=0");
        assertThat(root.resolve("gc.log")).doesNotExist();
    }

    @Test
    void passesKafkasOptionsBeforeItsOwn() throws Exception {
        assertThat(run("KAFKA_GC_LOG_OPTS='-Xlog:gc*' KAFKA_OPTS='-Da=1\n -Db=1' GREGOR_OPTS=-Da=2 gregor start"))
                .containsSequence("-Xlog:gc*", "-Da=1", "-Db=1", "-Da=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_HEAP_OPTS=-Xms2g KAFKA_JVM_PERFORMANCE_OPTS=-server",
                "JAVA_TOOL_OPTIONS='-XX:MaxRAMPercentage=70 -XX:+UseZGC'"
            })
    void aChosenHeapAndCollectorReplaceTheDefaults(String setup) throws Exception {
        assertThat(run(setup + " gregor start")).contains("status=0").doesNotContain("-Xmx1g", "-XX:+UseG1GC");
    }

    @Test
    void jmxWithoutAPasswordIsLocal() throws Exception {
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            int port = reserved.getLocalPort();

            assertThat(run("JMX_PORT=" + port + " gregor start"))
                    .contains(JMX + "port=" + port, JMX + "rmi.port=" + port, JMX + "host=127.0.0.1");
            assertThat(run("KAFKA_JMX_PORT=" + port + " KAFKA_JMX_OPTS=" + JMX + "host=0.0.0.0 gregor start"))
                    .contains(JMX + "port=" + port)
                    .doesNotContain(JMX + "authenticate=false", JMX + "ssl=false");
        }
    }

    @Test
    void refusesAnUnusableJmxPortInOneLine() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            for (String port : List.of("abc", "70000", String.valueOf(taken.getLocalPort()))) {
                assertThat(run("JMX_PORT=" + port + " gregor start"))
                        .hasSize(2)
                        .endsWith("status=1")
                        .anyMatch(line -> line.startsWith("gregor: JMX_PORT=" + port));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_LOG4J_OPTS", "LOG_DIR", "CLASSPATH", "KAFKA_DEBUG"})
    void namesAVariableThatItDoesNotUse(String name) throws Exception {
        assertThat(run(name + "=secret gregor start"))
                .contains("status=0")
                .first()
                .asString()
                .startsWith("gregor: " + name + " is set but not used")
                .doesNotContain("secret");
    }

    @Test
    void needsNoGnuOptions() throws Exception {
        write("path/realpath", "#!/bin/sh\nexit 1");
        write("path/readlink", "#!/bin/sh\n[ $# = 1 ] && PATH=${PATH#*:} exec readlink \"$1\"");
        write("path/stat", "#!/bin/sh\n[ $1 = -f ] && echo a.jar 0 0");

        assertThat(run("ln -s jdk/lib link; CDPATH=. gregor start --home './link/../new/../my node/'"))
                .contains("-Dgregor.home=" + root + "/jdk/my node", "-Dgregor.dist=" + root + "/my dist", RECORDING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "LC_ALL=C", "LANG=xx_XX.UTF-8"})
    void replacesAnAsciiLocale(String setup) throws Exception {
        assertThat(run(setup + " gregor start")).anyMatch(line -> line.matches("locale=.*UTF-8"));
    }

    @Test
    void refusesAnUmlautOnlyIfNoLocaleCanDecodeIt() throws Exception {
        write("path/locale", "#!/bin/sh\necho US-ASCII");

        assertThat(run("gregor start")).endsWith("status=0");
        assertThat(run("gregor start --home $'kn\\303\\266ten'"))
                .endsWith("status=1")
                .first()
                .asString()
                .contains("no UTF-8 locale");
    }

    @ParameterizedTest
    @CsvSource({"start, 1", "stop, 1", "shell, 1", "drain, 1", "status, 4"})
    void saysThatAHomeIsClosedToThisUser(String command, int status) throws Exception {
        String setup = "chmod -R a+rX .; mkdir -m 755 node; mkdir -m 600 node/run;"
                + " [ $EUID != 0 ] || user='setpriv --reuid=65534 --clear-groups';";

        assertThat(run(setup + " $user gregor " + command + " --home node"))
                .endsWith("status=" + status)
                .first()
                .asString()
                .startsWith("gregor: permission denied: directory=" + root + "/node/run");
    }

    @Test
    void refusesAnUnknownOptionOfTheShellAndAnEmptyHome() throws Exception {
        assertThat(run("gregor shell --hom x node:show")).hasSize(2).endsWith("status=2");
        assertThat(run("gregor start --home ''")).containsExactly("gregor: --home needs a value", "status=1");
    }
}
