package io.gregor.api.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DeclarationsTest {
    public interface Name extends CommandProvider {
        @ShellCommand(name = "List", help = "")
        String run(CommandCall call);
    }

    public interface Signature extends CommandProvider {
        @ShellCommand(name = "a:b", help = "")
        void run(CommandCall call);
    }

    public interface OwnOption extends CommandProvider {
        @ShellCommand(name = "a:b", help = "", arguments = "[--top N]")
        String run(CommandCall call);
    }

    public interface NoExample extends CommandProvider {
        @ShellCommand(
                name = "a:b",
                help = "",
                arguments = {"KEY=VALUE...: a", "[B...]", "[--topic T]...: c", "[--d]"})
        String run(CommandCall call);
    }

    public interface ChangingPanel extends CommandProvider {
        @ShellCommand(name = "a:b", help = "", console = ShellCommand.Access.ALTER)
        @Panel(title = "")
        String run(CommandCall call);
    }

    public interface ForeignButton extends CommandProvider {
        @ShellCommand(name = "a:b", help = "", readOnly = true, console = ShellCommand.Access.LOGIN)
        @Panel(title = "", buttons = "config:set")
        String run(CommandCall call);
    }

    @Test
    void eachMistakeIsNamed() {
        Map.of(
                        Name.class,
                        "command=List must be scope:name",
                        Signature.class,
                        "return Rows, Map or String",
                        OwnOption.class,
                        "argument='[--top N]'",
                        NoExample.class,
                        "needs an example",
                        ChangingPanel.class,
                        "must set readOnly",
                        ForeignButton.class,
                        "button=config:set")
                .forEach((type, reason) -> assertThatThrownBy(() -> CommandProvider.commandsOf(type))
                        .hasMessageContaining(reason));
    }

    @Test
    void rowsFitTheirColumns() {
        assertThat(new Rows("LAST-RULE", "AGE=ageMs").names()).containsExactly("lastRule", "ageMs");
        assertThatThrownBy(() -> new Rows("topic")).hasMessageContaining("column=topic");
        assertThatThrownBy(() -> new Rows("A", "B=a")).hasMessageContaining("column=B=a");
        assertThatThrownBy(() -> new Rows("A").add(1, 2)).hasMessageContaining("cells=2");
    }
}
