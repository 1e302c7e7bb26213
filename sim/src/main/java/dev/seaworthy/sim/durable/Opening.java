package dev.seaworthy.sim.durable;

/** Why a database is opened. */
enum Opening {
    ON_EMPTY_DISK("on an empty disk"),
    AFTER_KILL("after a kill"),
    AFTER_POWER_FAILURE("after a power failure"),
    AFTER_FAILED_BATCH("after it was closed in the middle of a batch"),
    OF_CHECKPOINT("after it has received a checkpoint");

    private final String words;

    Opening(String words) {
        this.words = words;
    }

    String words() {
        return words;
    }
}
