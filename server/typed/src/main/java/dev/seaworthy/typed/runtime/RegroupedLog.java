package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.typed.store.State;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The commands that fill a new group of a {@link Regrouping}: one outcome for each page of its rows. It adds the rows
 * that follow from the others. Not thread safe.
 */
final class RegroupedLog implements Iterator<byte[]> {
    private static final byte[] REPLY = (",\"" + Reply.OK + "\",null]").getBytes(StandardCharsets.US_ASCII);

    /** Timers that are overdue by up to eleven days keep their order within this time. */
    private static final Duration OVERDUE_DELAY = Duration.ofSeconds(1);

    private final Iterator<List<Map.Entry<byte[], byte[]>>> pages;
    private final ArrayDeque<ApplicationCommand> commands = new ArrayDeque<>();
    private final List<byte[]> omittedPrefixes;
    private final int version;
    private final long epochMillis;
    private final Map<String, Long> sizes = new TreeMap<>();
    private final List<CallOutcome.Change> changes = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private long keyBytes;
    private long digest;
    private long outcomes;
    private boolean hasEnded;

    RegroupedLog(RegroupedRows rows, Shard shard, int version, long epochMillis, List<byte[]> omittedPrefixes) {
        this.version = version;
        this.epochMillis = epochMillis;
        this.omittedPrefixes = omittedPrefixes;
        pages = rows.pagesOf(shard.groupId()).iterator();
        commands.add(new ApplicationCommand.EnableOutcomes(/* afterCommands= */ false));
        commands.add(new ApplicationCommand.Upgrade(version));
        // The first outcome needs the schema, which is among the common rows.
        rows.pagesOf(0).forEach(page -> page.forEach(it -> write(it.getKey(), it.getValue())));
        write(Shard.KEY, shard.encode());
        endOutcome();
    }

    @Override
    public boolean hasNext() {
        if (commands.isEmpty() && pages.hasNext()) {
            pages.next().stream().filter(it -> !isOmitted(it.getKey())).forEach(it -> add(it.getKey(), it.getValue()));
            endOutcome();
        } else if (commands.isEmpty() && !hasEnded) {
            hasEnded = true;
            sizes.forEach((table, rows) -> writeNumber(TableFormat.SIZES.encodeKey(table), rows));
            writeNumber(IdempotencyKeys.TOTAL.encodeKey(""), keyBytes);
            endOutcome();
        }
        return !commands.isEmpty();
    }

    @Override
    public byte[] next() {
        var _ = hasNext();
        return commands.remove().encode();
    }

    private boolean isOmitted(byte[] key) {
        return omittedPrefixes.stream().anyMatch(it -> Arrays.mismatch(it, key) == it.length);
    }

    private void add(byte[] key, byte[] value) {
        write(key, value);
        if (key[0] != '#' || TableFormat.PARKED.has(key)) {
            sizes.merge(new String(key, StandardCharsets.ISO_8859_1).split("\0", 2)[0], 1L, Long::sum);
        } else if (TableFormat.TIMERS.has(key)) {
            long millis = PendingTimer.decode(value).dueMillis() - epochMillis;
            Duration delay = millis < 0
                    ? OVERDUE_DELAY.minusNanos(Math.min(-millis, OVERDUE_DELAY.toNanos()))
                    : OVERDUE_DELAY.plusMillis(millis);
            effects.add(new Effect.Schedule(TableFormat.TIMERS.decodeKey(key), delay));
        } else if (IdempotencyKeys.REPLIES.has(key)) {
            byte[] expiry = IdempotencyKeys.EXPIRIES.encodeKey(new IdempotencyKeys.Expiry(
                    ByteBuffer.wrap(value).getLong(), IdempotencyKeys.REPLIES.decodeKey(key)));
            writeNumber(expiry, IdempotencyKeys.bytesOf(value, expiry));
            keyBytes += IdempotencyKeys.bytesOf(value, expiry);
        }
    }

    private void writeNumber(byte[] key, long number) {
        write(key, TableFormat.SIZES.values.encode(number, 1));
    }

    private void write(byte[] key, byte[] value) {
        changes.add(new CallOutcome.Change(key, value));
        digest += State.EMPTY.rows().with(key, null, value).digest();
    }

    /** Each is that of the timer which is always due, because a command would need a session. */
    private void endOutcome() {
        String timer = Evaluator.UPGRADE_TIMER;
        byte[] outcome =
                new CallOutcome("", timer, false, version, epochMillis, changes, digest, effects, REPLY).encode();
        commands.add(new ApplicationCommand.Outcome(outcomes, ++outcomes, 0, null, timer, outcome));
        changes.clear();
        effects.clear();
    }
}
