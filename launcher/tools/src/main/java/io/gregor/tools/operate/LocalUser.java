package io.gregor.tools.operate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * The user who runs the command. Immutable.
 *
 * @param hasPrivateGroup whether the group has the user's name; then it may write too, as with a umask of 002
 */
record LocalUser(int uid, int gid, boolean hasPrivateGroup) {
    private static final int GROUP_WRITES = 0b010_000;
    private static final int OTHERS_WRITE = 0b000_010;

    /** The JDK does not tell the name of the group. */
    static LocalUser ofThisProcess() throws IOException {
        return new LocalUser(
                Integer.parseUnsignedInt(id("-u")),
                Integer.parseUnsignedInt(id("-g")),
                id("-un").equals(id("-gn")));
    }

    private static String id(String option) throws IOException {
        return new String(
                        new ProcessBuilder("id", option)
                                .start()
                                .getInputStream()
                                .readAllBytes(),
                        UTF_8)
                .strip();
    }

    boolean owns(Path path) throws IOException {
        return Files.exists(path) && attribute(path, "uid") == uid;
    }

    /** Refuses paths that others can change. The node checks only the copy in {@code deploy/}. */
    void requireSoleWriter(List<Path> paths) throws IOException {
        for (Path path : paths) {
            if (isOpenToOthers(path)) {
                throw new CommandException(
                        "other users can change path=" + path + "; watch a copy that only you can write to");
            }
        }
    }

    private boolean isOpenToOthers(Path path) throws IOException {
        try {
            int forbidden =
                    hasPrivateGroup && attribute(path, "gid") == gid ? OTHERS_WRITE : OTHERS_WRITE | GROUP_WRITES;
            return attribute(path, "uid") != uid || (attribute(path, "mode") & forbidden) != 0;
        } catch (NoSuchFileException deletedOrDanglingLink) {
            return false;
        }
    }

    private static int attribute(Path path, String name) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:" + name);
    }
}
