package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.typed.codec.Schema;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.util.Optional;

/**
 * Keeps the schema in the state, and refuses code that conflicts with it. The schema comes through the log, from a
 * leader's stamp: if each replica stored its own, changed code that replays the log would agree with itself.
 */
final class SchemaGuard {
    static final byte[] KEY = TableFormat.SCHEMA.encodeKey("");

    private final Definition definition;

    /** The version of the state if that has this code's schema; otherwise 0. */
    private volatile int currentVersion;

    SchemaGuard(Definition definition) {
        this.definition = definition;
    }

    /** See {@link CommandHandler#stampSchema}. Thread-safe. */
    String toStamp(int clusterVersion) {
        return currentVersion == clusterVersion ? "" : definition.schemaText;
    }

    /**
     * The row for a leader's schema; empty if the state has it, or if it conflicts: an incompatible member can lead
     * before it has applied its log. A schema also waits for the version that retires its parts, because the older code
     * would be refused without them.
     */
    Optional<byte[]> rowToAdopt(State state, int clusterVersion, String offered) {
        boolean stays = storedIn(state)
                .filter(it -> it.equals(offered)
                        || Schema.parse(offered).lastRetirement() > clusterVersion
                        || Schema.parse(offered)
                                .conflictWith(Schema.parse(it), state.version())
                                .isPresent())
                .isPresent();
        return stays ? Optional.empty() : Optional.of(TableFormat.SCHEMA.values.encode(offered, 1));
    }

    /** Stores that row. */
    Rows adopt(State state, String offered) {
        return rowToAdopt(state, state.version(), offered)
                .map(row -> state.rows().with(KEY, state.rows().get(KEY), row))
                .orElse(state.rows());
    }

    /** @throws IncompatibleStateException if this code must not use the state */
    void check(State state) {
        String stored = storedIn(state).orElse("");
        if (stored.isEmpty() && state.position() > 0) {
            throw new IncompatibleStateException("the log has the commands of a state machine that is no typed service:"
                    + " start that one, or use new directories");
        } else if (!stored.isEmpty()) {
            definition
                    .schema
                    .conflictWith(Schema.parse(stored), state.version())
                    .ifPresent(conflict -> {
                        throw new IncompatibleStateException(
                                definition.contract.type().getSimpleName() + " is incompatible with the stored state: "
                                        + conflict);
                    });
        }
        currentVersion = stored.equals(definition.schemaText) ? state.version() : 0;
    }

    /** @throws IncompatibleStateException if this code lacks a part that the commands of the log may use */
    void checkForCommands(State state) {
        storedIn(state)
                .map(Schema::parse)
                .flatMap(definition.schema::retiredPartOf)
                .ifPresent(path -> {
                    throw new IncompatibleStateException(
                            path + " is retired, but the log still has commands: put it back"
                                    + " until the cluster has switched to outcomes; see docs/operators/upgrade.md");
                });
    }

    static Optional<String> storedIn(State state) {
        return Optional.ofNullable(state.rows().get(KEY)).map(it -> TableFormat.SCHEMA.values.decode(it, 1));
    }
}
