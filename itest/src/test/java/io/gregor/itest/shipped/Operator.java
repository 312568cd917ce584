package io.gregor.itest.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.ShellSocket;
import java.nio.file.Path;

/** Types commands into the shell of the node with this home. Immutable. */
public record Operator(Path home) {
    /** The output of a command that must succeed. */
    public String run(String command) {
        Finished result = ShellSocket.call(home, command);
        assertThat(result.status()).as("%s: %s", command, result.output()).isZero();
        return result.output();
    }

    /** The message of a command that must fail. */
    public String refusal(String command) {
        Finished result = ShellSocket.call(home, command);
        assertThat(result.status()).as("%s: %s", command, result.output()).isNotZero();
        return result.output();
    }
}
