package io.gregor.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command line of {@code gregor start}. The script {@code bin/gregor} handles {@code --help} itself. Immutable.
 *
 * @param home data, sockets and run files live below it, absolute
 * @param config the properties file, absolute
 * @param overrides {@code key=value}, in the order given
 */
record StartArguments(Path home, Path config, List<String> overrides, boolean isVersion) {

    /**
     * Reads the arguments.
     *
     * @param home the home directory if none is given
     * @param defaultConfig the properties file if none is given
     * @throws StartRefusedException if an argument is not understood
     */
    static StartArguments parse(List<String> arguments, Path home, Path defaultConfig) {
        Path chosenHome = home;
        @Nullable Path config = null;
        List<String> overrides = new ArrayList<>();
        boolean version = false;
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            String name = argument.startsWith("--") ? argument.split("=", 2)[0] : argument;
            switch (name) {
                case "--version" -> version = true;
                case "--home", "--override" -> {
                    String value;
                    if (name.length() < argument.length()) {
                        value = argument.substring(name.length() + 1);
                    } else if (++i < arguments.size()) {
                        value = arguments.get(i);
                    } else {
                        throw new StartRefusedException(name + " needs a value; see gregor start --help");
                    }
                    if (name.equals("--home")) {
                        chosenHome = Path.of(value);
                    } else {
                        overrides.add(override(value));
                    }
                }
                default -> {
                    if (argument.startsWith("-") || config != null) {
                        throw new StartRefusedException("argument not understood: "
                                + beginning(argument, "[=\\p{Cntrl}]") + "; see gregor start --help");
                    }
                    config = Path.of(argument);
                }
            }
        }
        Path file = config == null ? defaultConfig : config;
        return new StartArguments(absolute(chosenHome), absolute(file), List.copyOf(overrides), version);
    }

    private static String override(String value) {
        if (value.indexOf('=') < 1) {
            throw new StartRefusedException("--override " + beginning(value, "[^\\w.-]") + " must be KEY=VALUE");
        }
        return value;
    }

    /** Hides everything from the first match of {@code end}: it may be a secret, and console output is often stored. */
    private static String beginning(String typed, String end) {
        String shown = typed.split(end, 2)[0];
        return shown.equals(typed) ? typed : shown + "[hidden]";
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
