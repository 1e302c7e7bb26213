package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * All that one call has done, as the log carries it. Applying it needs none of the user's code. The manual has the
 * encoding.
 *
 * @param method empty if the request names none
 * @param timerId the timer that has made the call; null for a command
 * @param isEarly whether it was refused as too early to be the first command, so that the next one is the first again
 * @param digest that of all rows afterwards
 * @param reply without its position
 */
public record CallOutcome(
        String method,
        String timerId,
        boolean isEarly,
        int version,
        long epochMillis,
        List<Change> changes,
        long digest,
        List<Effect> effects,
        byte[] reply) {
    private static final byte FORMAT = 1;
    private static final int TIMER = 1;
    private static final int EARLY = 2;

    /** @param value empty if the row is removed */
    public record Change(byte[] key, byte[] value) {
        private static final byte[] REMOVED = {};

        byte[] valueOrNull() {
            return value.length == 0 ? null : value;
        }

        static Change of(Map.Entry<byte[], byte[]> row) {
            return new Change(row.getKey(), row.getValue() == null ? REMOVED : row.getValue());
        }
    }

    /** Returns the state after the entry at this index. Throws if the checker finds this replica at fault. */
    State applyTo(State state, long index, OutcomeChecker checker) {
        Rows rows = state.rows();
        for (Change change : changes) {
            rows = rows.with(change.key(), rows.get(change.key()), change.valueOrNull());
        }
        checker.check(this, index, rows);
        return new State(rows, isEarly ? 0 : index, version, epochMillis);
    }

    /** The same for the leader that has evaluated it, which need not verify the digest again and again. */
    State assumeOn(State state, long index) {
        Rows rows = state.rows();
        for (Change change : changes) {
            rows = rows.with(change.key(), change.valueOrNull(), digest);
        }
        return new State(rows, isEarly ? 0 : index, version, epochMillis);
    }

    /** The changes without that of the schema, which depends on the leader's code and not on its call. */
    public List<Change> changesOfCall() {
        return changes.stream()
                .filter(it -> !Arrays.equals(it.key(), SchemaGuard.KEY))
                .toList();
    }

    /** What the call has answered at this position, and what it has done. */
    public Execution.Result asResult(long position, State after) {
        byte[] plain = Arrays.copyOf(reply, ReplyOwner.endOfContent(reply) + 1);
        plain[plain.length - 1] = ']';
        Map<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        changes.forEach(it -> rows.put(it.key(), it.valueOrNull()));
        return new Execution.Result(after, Reply.withPosition(position, plain), effects, rows, 0, null, null);
    }

    /** The same call with another reply, and without its changes and effects. */
    CallOutcome withOnly(byte[] otherReply) {
        return new CallOutcome(
                method, timerId, isEarly, version, epochMillis, List.of(), digest, List.of(), otherReply);
    }

    boolean changesSchema() {
        for (Change change : changes) {
            if (Arrays.equals(change.key(), SchemaGuard.KEY)) {
                return true;
            }
        }
        return false;
    }

    /** Adds the timers that it fires, schedules or cancels. */
    void addTimersTo(Set<String> timerIds) {
        if (timerId != null) {
            timerIds.add(timerId);
        }
        for (Effect effect : effects) {
            if (effect.timerId() != null) {
                timerIds.add(effect.timerId());
            }
        }
    }

    /** Copies the rows only once, because they can take a large part of the heap. */
    byte[] encode() {
        byte[] head = Encodable.toBytes(out -> {
            out.writeByte(FORMAT);
            out.writeByte((timerId == null ? 0 : TIMER) | (isEarly ? EARLY : 0));
            out.writeUTF(method);
            if (timerId != null) {
                Encodable.writeString(out, timerId);
            }
        });
        byte[] ofEffects = Encodable.toBytes(out -> {
            for (Effect effect : effects) {
                effect.writeTo(out);
            }
        });
        int length = head.length + 3 * Integer.BYTES + 2 * Long.BYTES + ofEffects.length + reply.length;
        for (Change change : changes) {
            length += 2 * Integer.BYTES + change.key().length + change.value().length;
        }
        ByteBuffer out = ByteBuffer.allocate(length);
        out.put(head).putInt(version).putLong(epochMillis).putInt(changes.size());
        for (Change change : changes) {
            out.putInt(change.key().length).put(change.key());
            out.putInt(change.value().length).put(change.value());
        }
        return out.putLong(digest)
                .putInt(effects.size())
                .put(ofEffects)
                .put(reply)
                .array();
    }

    /** Reads what {@link #encode} has written. */
    public static CallOutcome decode(byte[] bytes) {
        return read(new ByteArrayInputStream(bytes));
    }

    static CallOutcome read(InputStream bytes) {
        DataInputStream in = new DataInputStream(bytes);
        try {
            if (in.readByte() != FORMAT) {
                throw new IncompatibleStateException(
                        "a newer release has written the log of the service: use that one");
            }
            int flags = in.readByte();
            String method = in.readUTF();
            String timerId = (flags & TIMER) == 0 ? null : Encodable.readString(in);
            int version = in.readInt();
            long epochMillis = in.readLong();
            List<Change> changes = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                changes.add(new Change(Encodable.readBytes(in), Encodable.readBytes(in)));
            }
            long digest = in.readLong();
            List<Effect> effects = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                effects.add(Effect.read(in));
            }
            boolean isEarly = (flags & EARLY) != 0;
            return new CallOutcome(
                    method, timerId, isEarly, version, epochMillis, changes, digest, effects, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("an outcome is malformed", e);
        }
    }
}
