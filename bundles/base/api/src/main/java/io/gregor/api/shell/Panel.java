package io.gregor.api.shell;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Shows the result of a {@link ShellCommand} on the console's page Plugins, to the users who may run it. The command
 * must be read-only, have a route and need no argument. An open page runs it about every two seconds.
 *
 * <p>The console draws the values as text; a plugin sends no markup or script. It formats a number by the end of its
 * name in JSON: {@code AtMs} as a time, {@code Ms} as a duration, and {@code bytes} as a size.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Panel {
    /**
     * The heading.
     *
     * @return any text
     */
    String title();

    /**
     * The columns whose numbers are drawn as bars, all to one scale.
     *
     * @return their names in JSON
     */
    String[] bars() default {};

    /**
     * The columns or values that only grow. The growth of each one's sum per second is drawn as a curve, over the time
     * for which the page has been open, up to ten minutes.
     *
     * @return at most two names in JSON
     */
    String[] rates() default {};

    /**
     * The commands that get a button, with a form for their arguments, and a dry run if they have {@code --dry-run}.
     *
     * @return names of commands of the same class that have a route and are not read-only
     */
    String[] buttons() default {};
}
