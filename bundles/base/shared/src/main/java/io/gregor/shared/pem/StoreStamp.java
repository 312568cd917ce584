package io.gregor.shared.pem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.SslConfigs;

/**
 * Detects changed store files by their real path behind all links, file key, modification time and size. Immutable.
 *
 * @param files one stamp for each store that is a file
 */
public record StoreStamp(List<String> files) {
    /** Reads the current stamps. */
    public static StoreStamp of(Map<String, ?> settings) {
        List<String> files = new ArrayList<>();
        for (String key : List.of(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)) {
            if (settings.get(key) instanceof String location) {
                files.add(stamp(location));
            }
        }
        return new StoreStamp(List.copyOf(files));
    }

    private static String stamp(String location) {
        try {
            Path real = Path.of(location).toRealPath();
            BasicFileAttributes attributes = Files.readAttributes(real, BasicFileAttributes.class);
            return real + " " + attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
        } catch (IOException | InvalidPathException e) {
            return "not there";
        }
    }
}
