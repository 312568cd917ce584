package io.gregor.guardrails;

/**
 * What a request does, in the terms of a check. Immutable.
 *
 * @param topic empty if it concerns none, or names an id that is not known yet
 * @param amount for a range or a version
 * @param text as the client has said it, such as {@code acks=1}
 * @param isDefault whether the client has left the amount to the cluster
 */
record Fact(Check check, String topic, long amount, String text, boolean isDefault) {
    Fact(Check check, String topic, long amount, String text) {
        this(check, topic, amount, text, false);
    }
}
