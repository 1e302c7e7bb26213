package dev.seaworthy.spring;

import dev.seaworthy.typed.Index;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** A service with an index, an outbox and a setting. */
interface Clinic {
    Outbox<Visit> CONFIRMATIONS = Outbox.of("confirmations", Visit.class);

    record Visit(long id, String patient) {}

    @ConfigurationProperties("clinic")
    record Settings(@DefaultValue("2") int visitsMax) {}

    long book(String patient);

    @Query
    List<Long> visitsOf(String patient);

    record Rules(Transaction tx, Settings settings) implements Clinic {
        static final Table<Long, Visit> VISITS = Table.of("visits", Long.class, Visit.class);
        static final Index<String, Long, Visit> BY_PATIENT = VISITS.index("byPatient", String.class, Visit::patient);

        @Override
        public long book(String patient) {
            if (visitsOf(patient).size() >= settings.visitsMax()) {
                throw new RejectedException(patient + " has too many visits");
            }
            long id = tx.nextId("visit");
            tx.send(CONFIRMATIONS, tx.put(VISITS, id, new Visit(id, patient)));
            return id;
        }

        @Override
        public List<Long> visitsOf(String patient) {
            return tx.find(BY_PATIENT, patient).keys().toList();
        }
    }
}
