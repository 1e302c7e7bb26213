package dev.seaworthy.cli.typed;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Version 1 of a service. */
interface Notes {
    Topic<Long> EXPIRED = Topic.of("expired", Long.class);

    record Note(long id, String text, Instant written) {}

    Note write(String text, Duration life);

    @Query
    Optional<Note> read(long id);

    @OnTimer
    void expire(long id);

    record Rules(Transaction tx) implements Notes {
        static final Table<Long, Note> NOTES = Table.of("notes", Long.class, Note.class);
        static final Service<Notes> SERVICE = Service.of(Notes.class, Rules::new);

        @Override
        public Note write(String text, Duration life) {
            long id = tx.nextId("note");
            tx.schedule("expire " + id, life, Notes.class, notes -> notes.expire(id));
            return tx.put(NOTES, id, new Note(id, text, tx.now()));
        }

        @Override
        public Optional<Note> read(long id) {
            return tx.get(NOTES, id);
        }

        @Override
        public void expire(long id) {
            tx.remove(NOTES, id);
            tx.publish(EXPIRED, id);
        }
    }
}
