package dev.seaworthy.server.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.kv.Identity;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.forward.ForwardMessage.Batch;
import dev.seaworthy.server.leader.LeaderTask;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members of different releases exchange these bytes. */
class ForwardCodecTest {
    private static final Identity ANN = new Identity("a", 3);
    private static final Batch ALL_KINDS = new Batch(
            1,
            2,
            List.of(
                    new ForwardMessage.Submit(
                            4, new LeaderTask.Command(new byte[] {9}, ANN, EnumSet.allOf(LeaderTask.Trait.class))),
                    change(new MemberRequest.Add(List.of("u"), true)),
                    change(new MemberRequest.Remove(5)),
                    change(new MemberRequest.Promote(5, 6)),
                    change(new MemberRequest.Update(5, "n", List.of("p"), List.of())),
                    change(new MemberRequest.Rebind(5, 6)),
                    new ForwardMessage.Poll(4, 7),
                    new ForwardMessage.Missing(4),
                    new ForwardMessage.Chunk(4, 5, 6, 8, 7, new byte[] {9}),
                    new ForwardMessage.Failure(4, new Outcome.Rejected<>(Cause.STOPPED, 5)),
                    new ForwardMessage.Failure(4, new Outcome.Unknown<>(Cause.STOPPED))));

    /** One line for the head, and one for each message. */
    private static final String BYTES = """
            000000000000000100000000000000020000000b
            01000000000000000400000001610000000000000003000000ff0000000109
            0200000000000000040000000000000000000000000100000001000000017501
            020000000000000004000000000000000000000000020000000000000005
            0200000000000000040000000000000000000000000300000000000000050000000000000006
            020000000000000004000000000000000000000000040000000000000005000000016e00000001000000017000000000
            0200000000000000040000000000000000000000000500000000000000050000000000000006
            03000000000000000400000007
            040000000000000004
            0500000000000000040000000000000005000000000000000600000008000000070000000109
            0600000000000000040000000753544f505045440000000000000005
            0700000000000000040000000753544f50504544
            """;

    private static ForwardMessage change(MemberRequest.Change change) {
        return new ForwardMessage.Submit(4, new LeaderTask.MemberChange(change, null));
    }

    private static String hex(ByteBuffer bytes) {
        return HexFormat.of().formatHex(bytes.array(), 0, bytes.limit());
    }

    @Test
    void everyKindOfMessageKeepsItsBytes() {
        ByteBuffer encoded = ForwardCodec.encode(ALL_KINDS);

        assertEquals(BYTES.replace("\n", ""), hex(encoded));
        assertEquals(encoded, ForwardCodec.encode(ForwardCodec.decode(encoded)));
    }

    @Test
    void truncatedBodyIsMalformed() {
        ByteBuffer encoded = ForwardCodec.encode(ALL_KINDS);
        for (int size = 0; size < encoded.limit(); size++) {
            ByteBuffer part = encoded.slice(0, size);
            assertThrows(IllegalArgumentException.class, () -> ForwardCodec.decode(part));
        }
    }
}
