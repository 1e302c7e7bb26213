package dev.seaworthy.server.recovery;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaPosition;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurvivorsTest {
    private static final List<Member> MEMBERS = List.of(new Member(1, 1), new Member(2, 2), new Member(3, 3));

    @Test
    void survivorThatHasLostEntriesDoesNotCountTowardsAQuorum() {
        assertTrue(new Survivors(List.of(survivor(0, false), survivor(1, false))).canElect());
        assertFalse(new Survivors(List.of(survivor(0, false), survivor(1, true))).canElect());
    }

    private static ReplicaPosition survivor(int position, boolean recovering) {
        return new ReplicaPosition(
                MEMBERS.get(position), new EntryId(1, 5), recovering, Configuration.ofVoters(MEMBERS));
    }
}
