package dev.seaworthy.sim.typed;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Version;

/** The interface of the simulator's service: cells that count their changes. */
interface Cells {
    Topic<Long> COUNTS = Topic.of("counts", Long.class);

    /** The same in the next version. */
    @Version(2)
    interface Next extends Cells {}

    /**
     * @param writer the last {@link #put}
     * @param token what only the leader of the last change could know
     */
    record Cell(long count, String writer, String token) {
        static final Cell EMPTY = new Cell(0, "", "");
    }

    record Change(Cell before, Cell after) {}

    /** What a command does after it has changed its cell. */
    enum Action {
        /** Nothing that other calls see. */
        NOTHING,
        /** Stores a row that may need several entries. */
        WRITE_MUCH,
        SCHEDULE,
        SCHEDULE_FAILING,
        CANCEL,
        REJECT,
        THROW,
        STORE_NULL,
        /** Throws in the code of every second process. */
        THROW_UNTIL_CORRECTED,
        /** Does not return. */
        HANG
    }

    Change put(String key, String writer);

    /** @param amount bytes or milliseconds */
    Change act(String key, Action action, int amount);

    @Query
    Cell get(String key);

    @OnTimer
    void tick(String key, boolean fails);
}
