package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.typed.codec.Fields;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.ServiceAdministration.Conflict;
import dev.seaworthy.typed.runtime.ServiceAdministration.ImportProgress;
import dev.seaworthy.typed.runtime.ServiceAdministration.Refusal;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The steps of an import, and the suspension of timers and outboxes. The progress is stored with the items, so each is
 * written once, however often the import is interrupted.
 */
record Importer(Definition definition, OpenTransaction tx) {
    /** Has the progress of the last import. It is no row. */
    private static final byte[] PROGRESS_KEY = {0, 3};

    private static final ValueFormat<ImportProgress> PROGRESS = ValueFormat.of(ImportProgress.class, "the progress");

    // The values of State.SUSPENDED_KEY.
    private static final byte[] BY_OPERATOR = {'1'};
    private static final byte[] BY_IMPORT = {'2'};

    boolean suspend(boolean isSuspended) {
        if (!isSuspended) {
            new DeliveryHold(tx).set(0);
        }
        return tx.write(State.SUSPENDED_KEY, isSuspended ? BY_OPERATOR : null);
    }

    Optional<ImportProgress> progress() {
        return Optional.ofNullable(tx.read(PROGRESS_KEY)).map(it -> PROGRESS.decode(it, 1));
    }

    Optional<ImportProgress> unfinished() {
        return progress().filter(it -> !it.isComplete());
    }

    void forget() {
        tx.write(PROGRESS_KEY, null);
    }

    /** See {@link ServiceAdministration#$checkImport}. */
    List<Json> check(State state, List<Json> items) {
        // An import waits for the version of the code.
        State upgraded = new State(state.rows(), state.position(), definition.contract.version(), state.epochMillis());
        ItemWriter trial =
                new ItemWriter(definition, new OpenTransaction(definition, upgraded, state.digest(), tx.guard.control));
        new BackgroundTasks(definition, trial.tx()).beginNew();
        List<Json> results = new ArrayList<>();
        Set<String> unusedOutboxes = new HashSet<>();
        for (Json item : items) {
            try {
                results.add(Json.of(Administrator.checked(() -> {
                    List<byte[]> keys = trial.write(item);
                    if (!keys.isEmpty() && OutboxFormat.isRowOfAny(keys.get(0))) {
                        requireUnused(trial.outboxOf(new Fields("the item", item)), unusedOutboxes);
                    }
                    return keys.stream().map(it -> new Digest().add(it).low()).toList();
                })));
            } catch (Refusal e) {
                results.add(Json.of(e.getMessage()));
                break;
            }
        }
        return results;
    }

    /** The ids of two outboxes cannot be merged. */
    private void requireUnused(OutboxFormat outbox, Set<String> known) {
        String name = outbox.declaration.name();
        byte[] prefix = outbox.bytes.prefix;
        boolean mayBeOfImport = unfinished().filter(ImportProgress::suspends).isPresent();
        if (!mayBeOfImport
                && known.add(name)
                && tx.guard.control.next(tx.rows().scan(prefix, Rows.endOf(prefix), false)) != null) {
            throw new Conflict("this service has used its outbox " + name
                    + " already: import into a new service, or remove the lines of that outbox");
        }
    }

    void write(String id, long from, List<Json> items, boolean suspends) {
        if (!unfinished().map(it -> it.id().equals(id) && it.items() == from).orElse(from == 0)) {
            throw new Conflict("another import is running: wait for its end, and repeat this one");
        }
        ItemWriter writer = new ItemWriter(definition, tx);
        items.forEach(it -> Administrator.checked(() -> writer.write(it)));
        tx.write(PROGRESS_KEY, PROGRESS.encode(new ImportProgress(id, from + items.size(), suspends, false), 1));
        if (suspends && tx.read(State.SUSPENDED_KEY) == null) {
            tx.write(State.SUSPENDED_KEY, BY_IMPORT);
        }
    }

    void end(String id) {
        unfinished().filter(it -> it.id().equals(id)).ifPresent(it -> {
            tx.write(PROGRESS_KEY, PROGRESS.encode(new ImportProgress(id, it.items(), it.suspends(), true), 1));
            if (Arrays.equals(tx.read(State.SUSPENDED_KEY), BY_IMPORT)) {
                suspend(false);
            }
        });
    }
}
