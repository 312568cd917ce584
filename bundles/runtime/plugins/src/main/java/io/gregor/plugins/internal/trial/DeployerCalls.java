package io.gregor.plugins.internal.trial;

import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Runs the steps of a rollout on the deployer thread, and waits for them. A refusal becomes an {@link IllegalArgumentException}. Immutable. */
record DeployerCalls(DeployerQueue deployer) {
    private static final long STEP_LIMIT_S = 60;

    interface Step<T> {
        T run() throws RefusedChangeException, IOException;
    }

    <T> T call(Step<T> step) {
        return call(step, () -> {
            throw new RefusedChangeException("the jar is not handled", DeployerQueue.STOPPED);
        });
    }

    <T> T call(Step<T> step, Step<T> ifDropped) {
        CompletableFuture<T> result = new CompletableFuture<>();
        deployer.submit(() -> complete(result, step), () -> complete(result, ifDropped));
        return await(result);
    }

    private static <T> void complete(CompletableFuture<T> result, Step<T> step) {
        try {
            result.complete(step.run());
        } catch (RefusedChangeException | IOException | RuntimeException fault) {
            result.completeExceptionally(fault);
        }
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.copy().orTimeout(STEP_LIMIT_S, TimeUnit.SECONDS).join();
        } catch (CompletionException failed) {
            throw new IllegalArgumentException(
                    failed.getCause() instanceof RefusedChangeException why
                            ? why.line()
                            : failed.getCause() instanceof IllegalArgumentException said
                                    ? said.getMessage()
                                    : "the jar cannot be handled: " + failed.getCause(),
                    failed);
        }
    }
}
