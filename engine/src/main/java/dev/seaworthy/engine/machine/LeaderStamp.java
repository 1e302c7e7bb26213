package dev.seaworthy.engine.machine;

/**
 * What a leader has added to a log entry for a state machine that {@linkplain CommandHandler#usesStamps asks for it}.
 * It is the same at every replica. Immutable.
 *
 * @param term the term in which the entry was appended
 * @param epochMillis the leader's wall clock, in milliseconds since 1970. It can decrease from one entry to the next
 * @param schema what the leader's state machine has {@linkplain CommandHandler#stampSchema supplied}; usually empty
 */
public record LeaderStamp(long term, long epochMillis, String schema) {}
