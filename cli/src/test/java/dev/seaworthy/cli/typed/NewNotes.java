package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Since;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Version 2 of {@link Notes}. */
@Version(2)
interface NewNotes {
    record Note(
            long id, String text, Instant written, @Since(2) Optional<Instant> expires) {}

    Note write(String text, Duration life);

    @Since(2)
    boolean delete(long id);

    @OnTimer
    void expire(long id);

    record Rules(Transaction tx) implements NewNotes {
        static final int DAYS_MAX = 1_000;
        static final Table<Long, Note> NOTES = Table.of("notes", Long.class, Note.class);
        static final Service<NewNotes> SERVICE = Service.of(NewNotes.class, Rules::new, Notes.EXPIRED);

        @Override
        public Note write(String text, Duration life) {
            if (life.isNegative() || life.toDays() > DAYS_MAX) {
                throw new RejectedException("a note lives for at most " + DAYS_MAX + " days");
            }
            long id = tx.nextId("note");
            tx.schedule("expire " + id, life, NewNotes.class, notes -> notes.expire(id));
            return tx.put(
                    NOTES, id, new Note(id, text, tx.now(), Optional.of(tx.now().plus(life))));
        }

        @Override
        public boolean delete(long id) {
            return tx.cancel("expire " + id) && tx.remove(NOTES, id);
        }

        @Override
        public void expire(long id) {
            tx.remove(NOTES, id);
            tx.publish(Notes.EXPIRED, id);
        }
    }
}
