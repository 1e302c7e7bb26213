package dev.seaworthy.server.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.members.CompositeStateMachine;
import org.junit.jupiter.api.Test;

class FoundingStateTest {
    private final Renumbering numbers = Renumbering.at(1_800_000_000_000L);

    @Test
    void standbyKeepsTheRevisionsOfTheClusterThatItFollowsUntilItEnds() {
        CompositeStateMachine state = new CompositeStateMachine(_ -> {});
        EntryId last = Standby.begin(state, new EntryId(1, 1));
        long revision = state.store().view().revision();

        last = FoundingState.recover(state, last, numbers, 0);
        assertEquals(revision, state.store().view().revision());

        var _ = FoundingState.restore(state, last, numbers, 0);
        assertEquals(numbers.wallClockMicros(), state.store().view().revision());
    }
}
