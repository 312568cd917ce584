package io.gregor.shell.internal.output;

import java.util.List;

/** The result of a command. The command's runner prints it in the form that the user has chosen. */
public interface Output {
    /** The form for people, without a line break at the end. */
    String text();

    /** The form for programs: a value that {@link Json} writes. */
    Object data();

    /** What {@link #text} says about missing values. With JSON, these lines go to the errors. */
    default List<String> notes() {
        return List.of();
    }

    /** The exit status of the command. The output is printed whatever it is. */
    default int status() {
        return 0;
    }
}
