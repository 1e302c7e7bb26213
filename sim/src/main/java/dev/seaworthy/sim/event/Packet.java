package dev.seaworthy.sim.event;

import dev.seaworthy.sim.event.Sentence.Name;

/**
 * The content of a message between members.
 *
 * @param from the sender: {@code n2}, or {@code n2#2} for the member that n2 became with its second disk
 * @param agrees for a reply, whether it grants or accepts what was asked; false for a request
 * @param index the index of the entry that the message is about: the first one it carries, the last one of a log or
 *     snapshot, the one that is acknowledged or missing; 0 if there is none
 * @param entries the number of entries that it carries
 * @param read the number of the read that it belongs to; 0 for none
 * @param rest the type-specific part of the message, in words
 */
public record Packet(
        MessageType type,
        Name from,
        Name to,
        long term,
        boolean agrees,
        long index,
        int entries,
        long read,
        String rest) {
    /** Whether it is an AppendEntries without entries. */
    public boolean isHeartbeat() {
        return type == MessageType.APPEND_ENTRIES && entries == 0;
    }

    /** The message without sender and receiver. */
    public String content() {
        return type.label() + " term " + term + " " + rest;
    }

    @Override
    public String toString() {
        return from + ">" + to + " " + content();
    }
}
