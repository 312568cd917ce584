package io.gregor.tools.operate;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A plugin's folder with a {@code pom.xml}. Immutable. */
record MavenProject(Path folder) {
    /** With this prefix, {@code bin/gregor} hides variables such as {@code JAVA_TOOL_OPTIONS} from the tools' JVM. */
    private static final String FOR_THE_BUILD = "GREGOR_BUILD_";

    List<Path> sources() {
        return Stream.of("pom.xml", "bnd.bnd", ".mvn", "src/main")
                .map(folder::resolve)
                .toList();
    }

    Path target() {
        return folder.resolve("target");
    }

    /** Builds without tests, and returns whether that has worked. Maven prints its own errors. */
    boolean build() throws IOException, InterruptedException {
        ProcessBuilder maven = new ProcessBuilder(
                maven().toString(),
                "-q",
                "-B",
                "-nsu",
                "-f",
                folder.resolve("pom.xml").toString(),
                "package",
                "-Dmaven.test.skip");
        System.getenv().forEach((name, value) -> {
            if (name.startsWith(FOR_THE_BUILD)) {
                maven.environment().put(name.substring(FOR_THE_BUILD.length()), value);
            }
        });
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, ours) -> ours + " " + given);
        return maven.inheritIO().start().waitFor() == 0;
    }

    Path newestJar() {
        File[] jars = target().toFile()
                .listFiles((parent, name) -> name.matches("[^.].*(?<!-sources|-javadoc|-tests)\\.jar"));
        return Stream.of(jars == null ? new File[0] : jars)
                .sorted()
                .max(Comparator.comparingLong(File::lastModified))
                .orElseThrow(() -> new CommandException(
                        "the build has left no jar in directory=" + target() + "; give the path of the jar"))
                .toPath();
    }

    private static Path maven() {
        List<String> folders = List.of(System.getenv().getOrDefault("PATH", "").split(":", -1));
        return Stream.of("mvnd", "mvn")
                .flatMap(name -> folders.stream().map(one -> Path.of(one, name).toAbsolutePath()))
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
                .findFirst()
                .orElseThrow(() -> new CommandException("mvn is not on the PATH; install Maven, or watch a jar"));
    }
}
