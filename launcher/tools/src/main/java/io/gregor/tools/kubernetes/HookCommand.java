package io.gregor.tools.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.security.GeneralSecurityException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;

/** The program of the chart's Jobs. Owned by the main thread. */
public final class HookCommand {
    private HookCommand() {}

    /** Takes {@code before NAME REPLICAS CONTROLLERS} or {@code after NAME REPLICAS WATCH_SECONDS}. */
    public static void main(String[] args) throws IOException, InterruptedException, GeneralSecurityException {
        Release release = new Release(
                ApiServer.ofThisPod(),
                args[1],
                Integer.parseInt(args[2]),
                new PrintStream(System.out, true, UTF_8),
                Time.SYSTEM);
        try {
            release.awaitNo(() -> {
                if (args[0].equals("before")) {
                    new BeforeChange(release, args[3]).run();
                } else {
                    new AfterChange(release, TimeUnit.SECONDS.toMillis(Long.parseLong(args[3]))).run();
                }
                return "";
            });
        } catch (IllegalStateException refused) {
            release.out().println("gregor: " + refused.getMessage());
            System.exit(1);
        }
    }
}
