package io.gregor.plugins.internal.switching;

import java.util.concurrent.TimeUnit;

/** How long each step of a deployment took. Owned by the deployer thread. */
public final class StepTimes {
    private final StringBuilder text = new StringBuilder();
    private long lastNs;

    public StepTimes(long beganNs) {
        lastNs = beganNs;
    }

    /** Records the end of a step. */
    public void done(String step, long nowNs) {
        text.append(text.length() == 0 ? "" : " ")
                .append(step)
                .append("Ms=")
                .append(TimeUnit.NANOSECONDS.toMillis(nowNs - lastNs));
        lastNs = nowNs;
    }

    /** All steps, such as {@code checkMs=2 installMs=5}. */
    @Override
    public String toString() {
        return text.toString();
    }
}
