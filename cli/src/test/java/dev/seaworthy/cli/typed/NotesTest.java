package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.seaworthy.junit.SimulationTest;
import dev.seaworthy.junit.Trial;
import dev.seaworthy.junit.jqwik.Samples;
import dev.seaworthy.junit.typed.ServiceSimulation;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class NotesTest {
    record PlainNotes(Transaction tx, Map<Long, Notes.Note> notes) implements Notes {
        @Override
        public Note write(String text, Duration life) {
            return notes.computeIfAbsent(tx.nextId("note"), id -> new Note(id, text, tx.now()));
        }

        @Override
        public Optional<Note> read(long id) {
            return Optional.ofNullable(notes.get(id));
        }

        @Override
        public void expire(long id) {
            assertNotNull(notes.remove(id), "a timer was not cancelled");
            tx.publish(EXPIRED, id);
        }
    }

    @SimulationTest(seeds = 20)
    void notesAreKeptUntilTheyExpire(Trial trial) {
        trial.run(ServiceSimulation.of(Notes.Rules.SERVICE)
                .calls((notes, turn) -> {
                    String text = Samples.draw(Arbitraries.strings(), turn);
                    Notes.Note note = notes.write(text, Duration.ofMillis(turn.below(200)));
                    notes.read(note.id());
                })
                .invariant("every note expires", NotesTest::allExpire)
                .specification(tx -> new PlainNotes(tx, new HashMap<>())));
    }

    private static boolean allExpire(Transaction tx) {
        return tx.scan(Notes.Rules.NOTES).keys().allMatch(id -> tx.isScheduled("expire " + id));
    }

    @SimulationTest(seeds = 5)
    void groupsAreUpgraded(Trial trial) {
        trial.run(ServiceSimulation.of(NewNotes.Rules.SERVICE)
                .calls((notes, turn) -> notes.write(turn.oneOf(List.of("", "tea")), Duration.ofMillis(300)))
                .calls((notes, turn) -> notes.delete(turn.below(20)))
                .upgradingFrom(Notes.Rules.SERVICE)
                .inManyGroups());
    }
}
