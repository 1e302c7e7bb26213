package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.codec.InvalidValueException;
import dev.seaworthy.typed.codec.Json;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Keeps one transaction to the keys that its group owns. It does nothing in a group without a {@link Shard}. Its
 * refusals are {@link InvalidValueException}s. Not thread safe.
 */
final class KeyGuard {
    private final OpenTransaction tx;
    private boolean isShardKnown;
    private Shard shard;
    private Route route = Route.NONE;

    /** Null unless the rules are called. */
    private Invocation call;

    /** The key of the call, or else the first one that it has written; null if there is none yet. */
    private String key;

    /** What the call has written under other keys than that. */
    private final TreeSet<String> separable = new TreeSet<>();

    KeyGuard(OpenTransaction tx) {
        this.tx = tx;
    }

    /** Null if the group has none. */
    Shard shard() {
        if (!isShardKnown) {
            shard = Shard.decode(tx.read(Shard.KEY));
            isShardKnown = true;
        }
        return shard;
    }

    void assign(Shard assigned) {
        tx.write(Shard.KEY, assigned.encode());
        shard = assigned;
        isShardKnown = true;
    }

    /** Null if the call has none. */
    static String keyOf(Invocation call, Route route) {
        return route.key() != null
                ? route.key()
                : route.isByArgument() || call.method().hasMarkedKey() ? call.key() : null;
    }

    /** The reply for a command or query that does not belong to this group; otherwise null. */
    byte[] refusalOf(Invocation asked, Route by, long position) {
        Shard claimed = by.shard();
        if (claimed == null && !asked.method().hasMarkedKey()) {
            return null;
        } else if (shard() == null) {
            return claimed == null || by.isConfirmed()
                    ? null
                    : Reply.ofRefusal(position, Reply.UNASSIGNED, "the group does not know the number of groups yet");
        } else if (claimed != null && !claimed.name().equals(shard.name())) {
            return Reply.ofRefusal(position, Reply.OTHER_GROUP, mismatch(shard, claimed));
        }
        String own = asked.method().hasMarkedKey() ? asked.key() : keyOf(asked, by);
        return own == null || shard.owns(own)
                ? null
                : Reply.ofRefusal(position, Reply.OTHER_GROUP, "its key " + foreign(own) + ": send it there");
    }

    static String mismatch(Shard stored, Shard claimed) {
        return stored.groups() == claimed.groups()
                ? claimed + " has the data of " + stored + ": restore each backup under its own id"
                : "the service has " + stored.groups() + " groups, not " + claimed.groups() + ": correct the number,"
                        + " or change it with 'seaworthy snapshot restore --groups " + claimed.groups() + "'";
    }

    private String foreign(String other) {
        return Json.of(Failures.abbreviate(other)) + " belongs to group " + shard.groupOf(other) + ", not to " + shard;
    }

    /** The rules are about to run. */
    void begin(Invocation invocation, Route by, boolean mayWrite) {
        call = invocation;
        route = by;
        key = keyOf(invocation, by);
        if (mayWrite && by.isConfirmed() && by.shard() != null && shard() == null) {
            assign(by.shard());
        }
    }

    boolean isMessage() {
        return route.isMessage();
    }

    /**
     * The key that a timer or a message for the outside inherits; null if there is none. A call that was not routed has
     * the first key that it has written, or else its first argument.
     */
    String keyOfCall() {
        if (call == null || shard() == null) {
            return null;
        }
        String routed = keyOf(call, route);
        key = key == null ? call.key() : key;
        return routed != null || key == null || !shard.owns(key) ? routed : key;
    }

    /** The route of a call that this group makes later. */
    Route routeOfTimer(Invocation later) {
        if (!later.method().hasMarkedKey() || shard() == null) {
            return Route.ofKey(keyOfCall());
        } else if (!shard.owns(later.key())) {
            throw new InvalidValueException(foreign(later.key()) + ": send the call through a GroupOutbox")
                    .in("the key of " + later.method().name());
        }
        use(later.key(), "the timer " + later.method().name());
        return Route.ofKey(later.key());
    }

    /** Called before a row is written or removed. */
    void onRow(TableFormat<?, ?> table, byte[] rowKey, boolean isAdded) {
        String ofRow = shard() == null ? null : table.routingKeyOf(rowKey);
        if (ofRow == null) {
            return;
        }
        String name = table.table.name();
        if (isAdded
                && !ofRow.equals(key)
                && (shard.routedTables().contains(name) || isRoutedArgument(ofRow))
                && !shard.owns(ofRow)
                && tx.read(rowKey) == null) {
            throw new InvalidValueException(foreign(ofRow) + ": make the call through forKey if the row belongs in this"
                            + " group, or else route it by that key; see docs/embedders/sharding.md")
                    .in("the key of the table " + name);
        }
        use(ofRow, "the table " + name);
    }

    private boolean isRoutedArgument(String text) {
        return route.isByArgument() && call.arguments().stream().anyMatch(it -> text.equals(Route.textOf(it)));
    }

    /** Called before a row gets another key of a unique index. */
    void onUniqueKey(IndexFormat<?, ?, ?> index, byte[] prefix) {
        if (index.index.isUniquePerGroup() || shard() == null) {
            return;
        }
        String ofEntry = index.keys.routingKeyOf(prefix);
        if (shard.groups() > 1 && (ofEntry == null || !shard.owns(ofEntry))) {
            throw new InvalidValueException((ofEntry == null ? "cannot be routed" : foreign(ofEntry))
                            + ", so other groups could have it, too: begin it with the key of the call, or declare the"
                            + " index as uniquePerGroup(); see docs/embedders/sharding.md")
                    .in("the key of the unique index " + index.name);
        }
        use(Objects.requireNonNullElse(ofEntry, ""), "the unique index " + index.name);
    }

    private void use(String other, String part) {
        key = key == null ? other : key;
        if (!key.equals(other)) {
            separable.add(part);
        }
    }

    /**
     * Remembers that this method has used several keys together. They are in one group now, but with another number of
     * groups they would be separated.
     */
    void record() {
        if (call != null && !separable.isEmpty()) {
            byte[] row = Shard.TABLE.encodeKey(call.method().name());
            if (tx.read(row) == null) {
                tx.write(row, Shard.TABLE.values.encode(String.join(" and ", separable), 1));
            }
        }
    }

    /** The lowest id from this one on that the group owns, so that no other group issues it. */
    long ownedId(long first) {
        long id = first;
        while (shard() != null && !shard.owns(Long.toString(id))) {
            id++;
        }
        return id;
    }

    /** The same for a random UUID. Its lowest 32 bits count up. */
    UUID ownedUuid(UUID first) {
        UUID id = first;
        while (shard() != null && !shard.owns(id.toString())) {
            long low = id.getLeastSignificantBits();
            id = new UUID(id.getMostSignificantBits(), low & -1L << Integer.SIZE | low + 1 & 0xFFFF_FFFFL);
        }
        return id;
    }
}
