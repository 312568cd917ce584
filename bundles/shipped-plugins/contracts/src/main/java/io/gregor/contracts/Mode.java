package io.gregor.contracts;

/** What becomes of a record that breaks its contract. Each mode counts it. */
enum Mode {
    OBSERVE,
    REJECT,
    DEAD_LETTER
}
