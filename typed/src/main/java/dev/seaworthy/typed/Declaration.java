package dev.seaworthy.typed;

/** A table, an index or a topic of a service. Immutable. */
public sealed interface Declaration permits Table, Index, Topic {
    /** Its name in the stored state: 1 to 64 ASCII letters, digits, hyphens or underscores. */
    String name();

    /** The {@link Version} that has added it. Until the cluster has that version, writes to it have no effect. */
    int since();
}
