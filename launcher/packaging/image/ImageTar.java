import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the container image, with one layer for each folder. Arguments: the folder of these folders, the version, the
 * architecture, the tar file, and a folder for Jib's cache. Owned by the main thread.
 */
public final class ImageTar {
    /** The user has the number of apache/kafka's, so volumes can move between the two images. */
    private static final String USER = "1000";

    /** These belong to the user. The group root can write too, since OpenShift picks any user of that group. */
    private static final Set<String> WRITABLE = Set.of("/var/lib/gregor", "/var/lib/kafka", "/var/lib/kafka/data");

    private ImageTar() {}

    public static void main(String[] args) throws Exception {
        String version = args[1];
        JibContainerBuilder image = Jib.fromScratch()
                .setPlatforms(Set.of(new Platform(args[2], "linux")))
                .setCreationTime(Instant.ofEpochSecond(Long.parseLong(System.getenv("SOURCE_DATE_EPOCH"))))
                .setUser(USER + ":" + USER)
                .setProgramArguments("/usr/bin/gregor", "start")
                .setWorkingDirectory(AbsoluteUnixPath.get("/var/lib/gregor"))
                .addVolume(AbsoluteUnixPath.get("/var/lib/kafka/data"))
                .addExposedPort(Port.tcp(9092))
                .addEnvironmentVariable("PATH", "/usr/bin:/bin:/opt/java/bin")
                .addEnvironmentVariable("JAVA_HOME", "/opt/java")
                .addEnvironmentVariable("LANG", "C.UTF-8")
                .addEnvironmentVariable("GREGOR_HOME", "/var/lib/gregor")
                .addEnvironmentVariable("GREGOR_LOG_TO", "console")
                .addLabel("org.opencontainers.image.title", "Gregor")
                .addLabel("org.opencontainers.image.description", "A broker that speaks the Apache Kafka protocol")
                .addLabel("org.opencontainers.image.version", version);
        for (String name : List.of("debian", "java", "gregor")) {
            image.addFileEntriesLayer(layer(name, Path.of(args[0], name)));
        }
        Path cache = Path.of(args[4]);
        image.containerize(Containerizer.to(TarImage.at(Path.of(args[3])).named("gregor:" + version))
                .setBaseImageLayersCache(cache)
                .setApplicationLayersCache(cache)
                .setOfflineMode(true));
    }

    /** Jib stores no symbolic links: a link to a file becomes a copy. */
    private static FileEntriesLayer layer(String name, Path root) throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> files = Files.walk(root)) {
            files.skip(1).sorted().forEach(file -> {
                String path = "/" + root.relativize(file);
                layer.addEntry(
                        file,
                        AbsoluteUnixPath.get(path),
                        FilePermissions.fromOctalString(mode(path, file)),
                        FileEntriesLayer.DEFAULT_MODIFICATION_TIME,
                        WRITABLE.contains(path) ? USER + ":0" : "0:0");
            });
        }
        return layer.build();
    }

    private static String mode(String path, Path file) {
        if (path.equals("/tmp")) {
            return "777";
        }
        if (WRITABLE.contains(path)) {
            return "775";
        }
        return Files.isExecutable(file) ? "755" : "644";
    }
}
