package dev.seaworthy.service.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupSharesTest {
    private final GroupShares shares = new GroupShares(64);

    private long admitted(OptionalLong group) {
        return IntStream.range(0, 100).filter(_ -> shares.tryAcquire(group)).count();
    }

    @Test
    void groupThatDoesNotAnswerLeavesHalfOfTheRestToTheOthers() {
        assertEquals(32, admitted(OptionalLong.of(1)));
        assertEquals(16, admitted(OptionalLong.of(2)));
        IntStream.range(0, 32).forEach(_ -> shares.release(OptionalLong.of(1)));
        assertEquals(24, admitted(OptionalLong.of(1)));
    }

    @Test
    void theOnlyServiceOfAMemberGetsAllCalls() {
        assertEquals(64, admitted(OptionalLong.empty()));
    }
}
