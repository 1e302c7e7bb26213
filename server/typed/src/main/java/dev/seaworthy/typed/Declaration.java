package dev.seaworthy.typed;

/** A table, an index, a topic or an outbox of a service. Later releases may add kinds. Immutable. */
public sealed interface Declaration permits Table, Index, Topic, Outbox, GroupOutbox {
    /** Its name in the stored state: 1 to 64 ASCII letters, digits, hyphens or underscores. */
    String name();

    /**
     * The {@link Version} that has added it. Until the cluster has that version, writes to a table or topic have no
     * effect, and an outbox rejects them.
     */
    int since();
}
