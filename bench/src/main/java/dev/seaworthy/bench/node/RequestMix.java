package dev.seaworthy.bench.node;

/** The requests that clients send. */
enum RequestMix {
    /** Writes. */
    PUT,
    /** Linearizable reads of one key. */
    GET,
    /** Writes and reads with equal probability. */
    MIXED
}
