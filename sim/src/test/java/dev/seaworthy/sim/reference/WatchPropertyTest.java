package dev.seaworthy.sim.reference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.ByteText;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Snapshots;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.WatcherRegistry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** Watchers of a store that changes, is compacted and restored get what its specification says has happened. */
@Tag("slow")
class WatchPropertyTest {
    private static final long HUGE = 1L << 30;

    private final KvReference reference = new KvReference();
    private KvStateMachine machine = new KvStateMachine();
    private final WatcherRegistry watchers = new WatcherRegistry(machine.view());
    private final List<Seen> all = new ArrayList<>();
    private final Set<Seen> awake = new HashSet<>();

    /** A watcher with what it has got. */
    private static final class Seen {
        private Watcher watcher;
        private final long first;
        private final List<String> events = new ArrayList<>();
        private long compacted;

        Seen(long first) {
            this.first = first;
        }
    }

    @Property(tries = 300, edgeCases = EdgeCasesMode.NONE)
    void everyWatcherGetsEveryEventOnceAndInOrder(
            @ForAll("commands") List<KvCommand> commands, @ForAll("watches") List<Watch> watches, @ForAll long seed) {
        new WatchPropertyTest().run(commands, watches, new Random(seed)); // an instance is used for all tries
    }

    private void run(List<KvCommand> commands, List<Watch> watches, Random random) {
        for (int i = 0; i < commands.size(); i++) {
            KvCommand command = commands.get(i);
            if (command instanceof Compact) {
                // A member passes on the last state before each compaction.
                advance();
            }
            machine.apply(i + 1, i * 500_000_000L, KvCodec.encode(command));
            reference.apply(command, i * 500_000_000L);
            if (random.nextInt(3) == 0) {
                advance();
            }
            if (i < watches.size()) {
                advance();
                add(watches.get(i));
            }
            if (random.nextInt(10) == 0) {
                advance();
                restart();
            }
            for (Seen seen : all) {
                if (random.nextInt(3) == 0) {
                    take(seen, 1 + random.nextInt(400));
                }
            }
        }
        advance();
        for (Seen seen : all) {
            while (seen.compacted == 0 && seen.watcher.hasMore()) {
                assertTrue(awake.contains(seen), "nobody said that there is more");
                take(seen, HUGE);
            }
            check(seen);
        }
    }

    private void advance() {
        watchers.advance(machine.view());
    }

    private void add(Watch watch) {
        Seen seen = new Seen(watch.from() == 0 ? machine.revision() + 1 : watch.from());
        seen.watcher = watchers.add(watch, () -> assertTrue(awake.add(seen), "awakened twice"));
        if (seen.watcher.hasMore()) {
            awake.add(seen);
        }
        all.add(seen);
    }

    private void restart() {
        KvStateMachine restored = new KvStateMachine();
        Snapshots.restore(restored, Snapshots.of(machine));
        machine = restored;
        advance();
    }

    private void take(Seen seen, long bytesMax) {
        if (seen.compacted != 0) {
            return;
        }
        seen.compacted = watchers.compacted(seen.watcher);
        if (seen.compacted == 0) {
            watchers.pollEvents(seen.watcher, bytesMax).forEach(event -> seen.events.add(text(event)));
        }
        if (!seen.watcher.hasMore()) {
            awake.remove(seen);
        }
    }

    private void check(Seen seen) {
        List<String> expected = new ArrayList<>();
        long last = seen.compacted == 0 ? machine.revision() : seen.compacted - 1;
        for (long revision = Math.max(2, seen.first); revision <= last; revision++) {
            expected.addAll(happened(revision, seen.watcher.watch()));
        }
        if (seen.compacted == 0) {
            assertEquals(expected, seen.events);
        } else {
            assertTrue(seen.watcher.watch().from() != 0, "a watcher that kept pace lost events");
            assertEquals(expected.subList(0, seen.events.size()), seen.events);
        }
    }

    private List<String> happened(long revision, Watch watch) {
        TreeMap<byte[], KeyValue> before = at(revision - 1, watch.keys());
        TreeMap<byte[], KeyValue> after = at(revision, watch.keys());
        TreeMap<byte[], String> events = new TreeMap<>(Arrays::compareUnsigned);
        after.forEach((key, pair) -> {
            if (!pair.equals(before.get(key)) && watch.puts()) {
                events.put(key, revision + " " + pair);
            }
        });
        before.forEach((key, pair) -> {
            if (!after.containsKey(key) && watch.deletes()) {
                events.put(key, revision + " without " + ByteText.of(key));
            }
        });
        return List.copyOf(events.values());
    }

    private TreeMap<byte[], KeyValue> at(long revision, KeyRange keys) {
        TreeMap<byte[], KeyValue> pairs = new TreeMap<>(Arrays::compareUnsigned);
        KvReply reply = reference.query(Range.at(keys, revision), reference.revision(), 0);
        ((KvReply.RangeReply) reply).pairs().forEach(pair -> pairs.put(pair.key(), pair));
        return pairs;
    }

    private static String text(Event event) {
        return event.revision() + " " + (event.isDelete() ? "without " + ByteText.of(event.key()) : event.after());
    }

    @Provide
    Arbitrary<List<KvCommand>> commands() {
        return Requests.commands().list().ofMinSize(1).ofMaxSize(40);
    }

    @Provide
    Arbitrary<List<Watch>> watches() {
        return Combinators.combine(
                        Requests.keyRanges(),
                        Arbitraries.oneOf(
                                Arbitraries.just(0L), Arbitraries.longs().between(1, 25)),
                        Arbitraries.of(true, true, false),
                        Arbitraries.of(true, true, false))
                .as(Watch::new)
                .list()
                .ofMaxSize(5);
    }
}
