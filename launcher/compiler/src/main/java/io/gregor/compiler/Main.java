package io.gregor.compiler;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process that a node starts for each source file. In its working directory, it writes {@code bundle.jar},
 * or else {@code refusal}, with one line for the reason and one for the way out. Owned by the main thread.
 */
public final class Main {
    private static final int MAX_REASON_CHARS = 1_000;

    private Main() {}

    /** Takes the source file, the class path, and the headers of the manifest as {@code NAME=VALUE}. */
    public static void main(String[] arguments) throws IOException {
        endWithNode();
        List<Path> classPath = Stream.of(arguments[1].split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
        Map<String, String> headers = Stream.of(arguments)
                .skip(2)
                .map(header -> header.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        try {
            build(Path.of(arguments[0]), classPath, headers, Path.of("bundle.jar"));
        } catch (SourceException refused) {
            Files.write(Path.of("refusal"), List.of(oneLine(String.valueOf(refused.getMessage())), refused.advice()));
        }
        Runtime.getRuntime().halt(0); // an exit would wait for the thread that reads
    }

    /** Writes the classes into a folder beside the jar. */
    static void build(Path file, List<Path> classPath, Map<String, String> headers, Path jar)
            throws SourceException, IOException {
        SourceText source = SourceText.read(file);
        Path classes = Files.createDirectory(jar.resolveSibling("classes"));
        try (Javac javac = new Javac(classPath, classes)) {
            javac.compile(source.with(javac.analyze(source, ImplicitComponents::find)));
        }
        BundleJar.write(classes, file, classPath, headers, jar);
    }

    /** The node never writes to this process, so the input ends only when the node does, even by {@code kill -9}. */
    private static void endWithNode() {
        Thread watch = new Thread(
                () -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException closed) {
                        // That is the end too.
                    }
                    Runtime.getRuntime().halt(1);
                },
                "node-watch");
        watch.setDaemon(true);
        watch.start();
    }

    /** A message can quote the source, and goes into logs and terminals. */
    static String oneLine(String text) {
        String line = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]++", " ").strip();
        return line.codePointCount(0, line.length()) <= MAX_REASON_CHARS
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_REASON_CHARS)) + "...";
    }
}
