package io.gregor.itest.longrun;

/** Immutable. Identifies a record of the kill loop, and is its value. */
record RecordId(Write write, int index) {
    static RecordId parse(String value) {
        String[] words = value.split(" ");
        Write write = new Write(words[0].intern(), Integer.parseInt(words[1]), Integer.parseInt(words[2]));
        return new RecordId(write, Integer.parseInt(words[3]));
    }

    String value() {
        return write.producer() + " " + write.number() + " " + write.records() + " " + index;
    }

    /** Compares two records of one producer. */
    boolean isSentBefore(RecordId other) {
        return write.equals(other.write) ? index < other.index : write.number() < other.write.number();
    }

    @Override
    public String toString() {
        return write.producer() + "/" + write.number() + "/" + index;
    }
}
