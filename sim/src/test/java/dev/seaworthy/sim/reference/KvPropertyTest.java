package dev.seaworthy.sim.reference;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Snapshots;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

class KvPropertyTest {
    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    void storeMatchesItsSpecificationAndItsDigestCoversItsWholeState(
            @ForAll("commands") List<KvCommand> commands,
            @ForAll("queries") List<KvQuery> queries,
            @ForAll int restartAfter) {
        KvReference reference = new KvReference();
        KvStateMachine machine = new KvStateMachine();
        for (int i = 0; i < commands.size(); i++) {
            KvCommand command = commands.get(i);
            KvReply expected = reference.apply(command, time(i + 1));
            if (command instanceof KvOperation operation) {
                long footprint = machine.view().footprint(operation);
                assertTrue(expected.footprint() <= footprint, () -> command + ": " + footprint + " for " + expected);
            }
            assertEquals(expected, apply(machine, i + 1, command), command.toString());
            assertEquals(reference.digest(i + 1), machine.digest());
            if (i == Math.floorMod(restartAfter, commands.size())) {
                machine = restored(machine);
            }
            for (KvQuery query : queries) {
                assertEquals(reference.query(query), query(machine, query), query.toString());
                KvReply seen = query instanceof UserQuery
                        ? machine.view().query(query)
                        : machine.view().answer(null, query);
                assertEquals(reference.query(query), seen, query.toString());
                assertBoundedAndIteratedReadsAgree(machine.view(), query, seen);
            }
        }
    }

    private static void assertBoundedAndIteratedReadsAgree(StoreView view, KvQuery query, KvReply reply) {
        if (query instanceof KvOperation && reply.footprint() > 0) {
            assertEquals(reply, view.answer(null, query, reply.footprint()));
            KvReply tooLarge = new KvReply.Refusal(view.revision(), view.compacted(), KvReply.Reason.REPLY_TOO_LARGE);
            assertEquals(tooLarge, view.answer(null, query, reply.footprint() - 1));
        }
        if (query instanceof Range range && reply instanceof KvReply.RangeReply expected) {
            List<KeyValue> iterated = new ArrayList<>();
            view.pairs(range).forEachRemaining(iterated::add);
            assertEquals(expected.pairs(), iterated, query.toString());
        }
    }

    /** The restored copy replaces the original from here on, so that anything missing from the snapshot is detected. */
    private static KvStateMachine restored(KvStateMachine original) {
        KvStateMachine copy = new KvStateMachine();
        apply(copy, 1, new Put(new byte[] {9}, new byte[] {9}, false)); // must be gone after the restore
        Snapshots.restore(copy, Snapshots.of(original));
        assertArrayEquals(Snapshots.of(original), Snapshots.of(copy));
        assertEquals(original.digest(), copy.digest());
        assertEquals(original.lastApplied(), copy.lastApplied());
        assertEquals(original.revision(), copy.revision());
        assertEquals(original.compactedRevision(), copy.compactedRevision());
        assertEquals(original.size(), copy.size());
        assertEquals(original.pastSize(), copy.pastSize());
        return copy;
    }

    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    void compactionChangesNothingThatCanStillBeRead(
            @ForAll("commandsOfNobody") List<KvCommand> commands, @ForAll int compactedAt) {
        KvStateMachine machine = new KvStateMachine();
        for (int i = 0; i < commands.size(); i++) {
            apply(machine, i + 1, commands.get(i));
        }
        long from = machine.compactedRevision() + 1;
        long at = from + Math.floorMod(compactedAt, Math.max(1, machine.revision() - from + 1));
        List<List<KeyValue>> before = visible(machine, at);
        apply(machine, commands.size() + 1L, new Compact(at));
        assertEquals(before, visible(machine, at));
        apply(machine, commands.size() + 2L, new Compact(machine.revision()));
        assertEquals(0, machine.pastSize());
    }

    private static List<List<KeyValue>> visible(KvStateMachine machine, long from) {
        List<List<KeyValue>> all = new ArrayList<>();
        for (long revision = from; revision <= machine.revision(); revision++) {
            KvReply reply = machine.view().query(Range.at(KeyRange.all(), revision));
            all.add(((KvReply.RangeReply) reply).pairs());
        }
        return all;
    }

    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    void viewIsImmutableAndARestoredStoreBehavesLikeTheOriginal(
            @ForAll("commands") List<KvCommand> commands, @ForAll int captureAfter) {
        KvStateMachine machine = new KvStateMachine();
        int capture = Math.floorMod(captureAfter, commands.size());
        SnapshotView view = null;
        byte[] asCaptured = null;
        for (int i = 0; i < commands.size(); i++) {
            apply(machine, i + 1, commands.get(i));
            if (i == capture) {
                view = machine.snapshot();
                asCaptured = Snapshots.of(machine);
            }
        }
        byte[] writtenLate = Snapshots.written(view);
        assertArrayEquals(asCaptured, writtenLate);
        KvStateMachine restored = new KvStateMachine();
        Snapshots.restore(restored, writtenLate);
        for (int i = capture + 1; i < commands.size(); i++) {
            apply(restored, i + 1, commands.get(i));
        }
        assertEquals(machine.digest(), restored.digest());
        assertArrayEquals(Snapshots.of(machine), Snapshots.of(restored));
    }

    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    void damagedSnapshotIsEitherRefusedOrValid(
            @ForAll("commands") List<KvCommand> commands, @ForAll int position, @ForAll byte damage) {
        KvStateMachine machine = new KvStateMachine();
        for (int i = 0; i < commands.size(); i++) {
            apply(machine, i + 1, commands.get(i));
        }
        byte[] good = Snapshots.of(machine);
        byte[] bad = good.clone();
        bad[Math.floorMod(position, bad.length)] = damage;
        try {
            Snapshots.restore(machine, bad);
        } catch (IllegalArgumentException refused) {
            assertArrayEquals(good, Snapshots.of(machine));
            return;
        }
        assertArrayEquals(bad, Snapshots.of(machine));
    }

    @Tag("slow")
    @Property(tries = 150, edgeCases = EdgeCasesMode.NONE)
    void requestsAndRepliesSurviveARoundTripAndAreRefusedIfTruncated(
            @ForAll("commands") List<KvCommand> commands, @ForAll("queries") List<KvQuery> queries) {
        KvReference reference = new KvReference();
        for (KvCommand command : commands) {
            byte[] bytes = KvCodec.encode(command);
            assertEquals(command, KvCodec.decodeCommand(bytes));
            refusesAllButAllOf(bytes, KvCodec::decodeCommand);
            KvReply reply = reference.apply(command, 0);
            refusesAllButAllOf(KvCodec.encode(reply), KvCodec::decodeReply);
            assertEquals(reply, KvCodec.decodeReply(KvCodec.encode(reply)));
        }
        for (KvQuery query : queries) {
            byte[] bytes = KvCodec.encodeQuery(query);
            assertEquals(query, KvCodec.decodeQuery(bytes));
            refusesAllButAllOf(bytes, KvCodec::decodeQuery);
        }
    }

    private interface Decoding {
        void of(byte[] bytes);
    }

    private static void refusesAllButAllOf(byte[] bytes, Decoding decoding) {
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThrows(IllegalArgumentException.class, () -> decoding.of(cut));
        }
        assertThrows(IllegalArgumentException.class, () -> decoding.of(Arrays.copyOf(bytes, bytes.length + 1)));
    }

    @Tag("slow")
    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void noInputStopsTheStoreAndOnlyTheCanonicalEncodingIsDecoded(
            @ForAll("commands") List<KvCommand> commands, @ForAll int position, @ForAll byte damage) {
        byte[] bytes = KvCodec.encode(commands.get(0));
        bytes[Math.floorMod(position, bytes.length)] = damage;
        KvStateMachine machine = new KvStateMachine();
        KvCodec.decodeReply(machine.apply(1, 0, bytes));
        KvCodec.decodeReply(machine.query(bytes));
        assertEquals(1, machine.lastApplied());
        KvCommand command;
        try {
            command = KvCodec.decodeCommand(bytes);
        } catch (IllegalArgumentException refused) {
            return;
        }
        assertArrayEquals(bytes, KvCodec.encode(command));
    }

    private static KvReply apply(KvStateMachine machine, long index, KvCommand command) {
        return KvCodec.decodeReply(machine.apply(index, time(index), KvCodec.encode(command)));
    }

    /** Half a second passes between two commands. */
    private static long time(long index) {
        return index * 500_000_000L;
    }

    private static KvReply query(KvStateMachine machine, KvQuery query) {
        return KvCodec.decodeReply(machine.query(KvCodec.encodeQuery(query)));
    }

    @Provide
    Arbitrary<List<KvCommand>> commands() {
        return Arbitraries.oneOf(commandsOfNobody(), scenesWithUsers());
    }

    @Provide
    Arbitrary<List<KvCommand>> commandsOfNobody() {
        return Requests.commands().list().ofMinSize(1).ofMaxSize(30);
    }

    /** Permissions matter from the start in most of them. */
    private static Arbitrary<List<KvCommand>> scenesWithUsers() {
        List<KvCommand> start = List.of(
                new AuthCommand.AddUser("root", ""),
                new AuthCommand.GrantRole("root", "root"),
                new AuthCommand.AddUser("ann", ""),
                new AuthCommand.AddRole("ann"),
                new AuthCommand.GrantRole("ann", "ann"),
                new AuthCommand.Enable(new byte[] {1, 2}));
        return Combinators.combine(
                        Arbitraries.integers().between(0, start.size()),
                        Requests.commandsOfUsers().list().ofMinSize(1).ofMaxSize(30))
                .as((known, others) -> Stream.concat(start.subList(0, known).stream(), others.stream())
                        .toList());
    }

    @Provide
    Arbitrary<List<KvQuery>> queries() {
        return Arbitraries.oneOf(Requests.queries(), Requests.queriesOfUsers())
                .list()
                .ofMaxSize(4);
    }
}
